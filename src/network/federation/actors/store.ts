import { userIdOf } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import { hasCode } from '../../../gateway/errors.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Handle } from '../../../platform/handle.ts';
import { waitForPosition, waitForLogTail } from '../../model/read-your-writes.ts';
import { hostOf, type Document } from '../protocol/document.ts';
import { FetchFailed } from '../protocol/fetch-failed.ts';
import type { MinuteCounter } from '../server/minute-counter.ts';
import { contextFor, type FederatingServices } from '../server/services.ts';
import { readActor, type ActorDocument } from './document.ts';
import type { RemoteActor } from './actor.ts';
import { findActor, findActorById } from './queries.ts';
import { findPreferredAddress } from './webfinger.ts';
import { hostOfHandle } from '../../../text/addresses.ts';
import { applyMeasure } from '../domains/enforce.ts';

declare module '../server/services.ts' {
  interface Federation {
    /** By host. */
    readonly newAccounts: MinuteCounter;
  }
}

/** The accounts that can have used one address. */
const namesakesMax = 20;

/**
 * Creates or updates the account of an actor whose document came from its own server, and waits until the read model has it.
 * @throws {FetchFailed}
 */
export async function storeActor(services: FederatingServices, document: Document): Promise<RemoteActor> {
  const read = readActor(document, services.clock.now());
  if (read === undefined) throw new FetchFailed('refused', 'the document is not an actor with an inbox on its own server');
  const { uri } = read.actor.shown;
  const known = await findActor(services.database, uri);
  const { handle, position } = await sendToFirstFree(services, known ? [known.handle] : await proposeHandles(services, read), read);
  const [userId, measure] = [
    userIdOf(handle, services.namespace),
    services.federation.domains.measureFor(hostOf(uri), hostOfHandle(handle)!),
  ];
  if (measure !== 'none') await applyMeasure(services, userId, measure);
  await (measure === 'none' ? waitForPosition(services, ['network'], position) : waitForLogTail(services));
  const stored = await findActorById(services.database, userId);
  if (stored === undefined) throw deleted();
  return stored;
}

const deleted = (): FetchFailed => new FetchFailed('gone', 'the account was deleted');

async function proposeHandles({ federation }: FederatingServices, { actor, address }: ActorDocument): Promise<Handle[]> {
  const host = hostOf(actor.shown.uri);
  if (federation.newAccounts.isExhausted(host)) throw new FetchFailed('unavailable', `too many new accounts came from ${host}`);
  federation.newAccounts.add(host);
  const preferred = await findPreferredAddress(federation.client, actor.shown.uri, address);
  return Array.from({ length: namesakesMax }, (_, index) =>
    index === 0 ? preferred : (preferred.replace('@', `~${index + 1}@`) as Handle),
  );
}

async function sendToFirstFree(
  services: FederatingServices,
  handles: readonly Handle[],
  { actor, profile }: ActorDocument,
): Promise<{ handle: Handle; position: Position }> {
  for (const handle of handles) {
    const context = contextFor(services, userIdOf(handle, services.namespace));
    const reply = await sendCommand(context, { type: 'StoreRemoteActor', handle, actor, profile }, null).catch((error: unknown) => {
      throw hasCode(error, 'UNAUTHENTICATED') ? deleted() : error;
    });
    if (reply.accepted) return { handle, position: reply.position };
  }
  throw new FetchFailed('refused', 'too many accounts have used this address');
}
