import { userIdOf } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { AccountKey } from '../../../../platform/handle.ts';
import { addressOfHandle } from '../../../../text/addresses.ts';
import { remoteCacheMs } from '../../protocol/caches.ts';
import { hostOf } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import type { MinuteCounter } from '../../server/minute-counter.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { readHistory } from '../returns/history.ts';
import { inheritRestrictions } from '../returns/inherit.ts';
import type { RemoteActor } from './actor.ts';
import { isActor, type ActorDocument } from './document.ts';
import { findPreferredAddress } from './webfinger.ts';

declare module '../../server/services.ts' {
  interface Federation {
    /** By host. */
    readonly newAccounts: MinuteCounter;
  }
}

interface Stored {
  readonly handle: AccountKey;
  readonly position: Position;
}

/** The accounts that can have used one address. */
const namesakesMax = 20;

export const deleted = (): FetchFailed => new FetchFailed('gone', 'the account was deleted');

/**
 * Stores an actor under the first free handle of its address. An actor that was deleted returns as a new account. That account gets its keys
 * last, so that it cannot act before it has the restrictions of the old one, and so that its next request completes an interrupted return.
 * @throws {FetchFailed}
 */
export async function createAccount(services: FederatingServices, document: ActorDocument, isRestored = false): Promise<Stored> {
  const [{ newAccounts, client }, { uri }] = [services.federation, document.actor.shown];
  if (newAccounts.isExhausted(hostOf(uri))) throw new FetchFailed('unavailable', `too many new accounts came from ${hostOf(uri)}`);
  newAccounts.add(hostOf(uri));
  let isReturning = false;
  for (const handle of handlesOf(await findPreferredAddress(client, uri, document.address))) {
    const outcome = await send(services, handle, isReturning ? { ...document, actor: { ...document.actor, keys: [] } } : document);
    if (outcome === 'taken') continue;
    if (outcome !== 'deleted') return isReturning ? updateAccount(services, { handle, keys: [] }, document) : outcome;
    if (document.isSuspended || !(await mayReturn(services, handle, uri, isRestored))) throw deleted();
    isReturning = true;
  }
  throw new FetchFailed('refused', 'too many accounts have used this address');
}

/** @throws {FetchFailed} */
export async function updateAccount(
  services: FederatingServices,
  { handle, keys }: Pick<RemoteActor, 'handle' | 'keys'>,
  document: ActorDocument,
): Promise<Stored> {
  if (keys.length === 0 && handle !== addressOfHandle(handle)) {
    const handles = handlesOf(addressOfHandle(handle));
    await inheritRestrictions(services, handle, handles.slice(0, handles.indexOf(handle)));
  }
  const outcome = await send(services, handle, document);
  if (typeof outcome === 'string') throw deleted();
  return outcome;
}

function handlesOf(address: string): AccountKey[] {
  return Array.from({ length: namesakesMax }, (_, index) => (index === 0 ? address : address.replace('@', `~${index + 1}@`)) as AccountKey);
}

/** An operator's deletion is final. Otherwise the actor's server decides, but a cache on either side must not bring the account back. */
async function mayReturn(services: FederatingServices, handle: AccountKey, uri: string, isRestored: boolean): Promise<boolean> {
  const { deletion } = await readHistory(services, userIdOf(handle, services.namespace));
  if (deletion === undefined || deletion.byOperator) return false;
  if (isRestored) return true;
  if (services.clock.now() - deletion.at < remoteCacheMs) return false;
  const current = await services.federation.client.fetchDocument(uri);
  return current.id === uri && isActor(current);
}

async function send(
  services: FederatingServices,
  handle: AccountKey,
  { actor, profile, isSuspended }: ActorDocument,
): Promise<Stored | 'taken' | 'deleted'> {
  const command = { type: 'StoreRemoteActor', handle, actor, profile, ...(isSuspended && { isSuspended }) } as const;
  try {
    const reply = await sendCommand(contextFor(services, userIdOf(handle, services.namespace)), command, null);
    return reply.accepted ? { handle, position: reply.position } : 'taken';
  } catch (error) {
    if (hasCode(error, 'UNAUTHENTICATED')) return 'deleted';
    throw error;
  }
}
