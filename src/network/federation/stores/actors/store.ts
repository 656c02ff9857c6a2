import { userIdOf } from '../../../../events/ids.ts';
import { waitForPosition, waitForLogTail } from '../../../model/read-your-writes.ts';
import { hasType, hostOf, type Document } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import type { FederatingServices } from '../../server/services.ts';
import { readActor, type ActorDocument } from './document.ts';
import type { ActorUpdate, RemoteActor } from './actor.ts';
import { findActor, findActorById } from './queries.ts';
import { findPreferredAddress } from './webfinger.ts';
import { addressOfHandle, hostOfHandle } from '../../../../text/addresses.ts';
import { applyMeasure } from '../domains/enforce.ts';
import type { DomainMeasure } from '../domains/events.ts';
import { remoteCacheMs } from '../../protocol/caches.ts';
import { readCutoffs } from '../../protocol/vocabulary/cutoffs.ts';
import { saveCutoffs } from '../cutoffs/queries.ts';
import { createAccount, deleted, updateAccount } from './accounts.ts';

interface StoreOptions {
  /** Set if the document was part of a signed Update, and not fetched. */
  readonly update?: ActorUpdate;
  /** The actor has undone its deletion, and the document was fetched afterwards. */
  readonly isRestored?: true;
}

/**
 * Creates or updates the account of an actor whose document came from its own server, and waits until the read model has it.
 * @throws {FetchFailed}
 */
export async function storeActor(
  services: FederatingServices,
  document: Document,
  { update, isRestored }: StoreOptions = {},
): Promise<RemoteActor> {
  if (hasType(document, 'Tombstone')) throw deleted();
  const read = readActor(document, services.clock.now());
  if (read === undefined) throw new FetchFailed('refused', 'the document is not an actor with an inbox on its own server');
  const { uri } = read.actor.shown;
  const known = await findActor(services.database, uri);
  if (known && !update && mayBeStale(known, read, services.clock.now())) return known;

  const completed = await complete(services, read, known, update);
  const { handle, position } = await (known ? updateAccount(services, known, completed) : createAccount(services, completed, isRestored));
  const [userId, measure] = [userIdOf(handle, services.namespace), domainMeasureOf(services, { uri, handle })];
  // A fetched document may come from a cache, and that of a suspended account is empty.
  const statedAt = update ? (update.sentAt ?? update.receivedAt) : services.clock.now() - remoteCacheMs;
  if (!read.isSuspended) await saveCutoffs(services.database, userId, readCutoffs(document), statedAt);
  const affectsMeasure = measure !== 'none' || read.isSuspended || known?.isSuspended;
  if (affectsMeasure) await applyMeasure(services, userId, measure);
  await (affectsMeasure ? waitForLogTail(services) : waitForPosition(services, ['network'], position));
  const stored = await findActorById(services.database, userId);
  if (stored === undefined) throw deleted();
  return stored;
}

export function domainMeasureOf({ federation }: FederatingServices, { uri, handle }: Pick<RemoteActor, 'uri' | 'handle'>): DomainMeasure {
  return federation.domains.measureFor(hostOf(uri), hostOfHandle(handle)!);
}

/** A document that is fetched just after an Update may predate it. One with a new key cannot wait, because requests are signed with it. */
function mayBeStale({ lastUpdate, keys }: RemoteActor, { actor }: ActorDocument, now: number): boolean {
  const isRecent = lastUpdate !== null && Math.abs(now - lastUpdate.receivedAt) < remoteCacheMs;
  return isRecent && actor.keys.every(({ id, pem }) => keys.some((key) => key.id === id && key.pem === pem));
}

/** Adds what the document itself does not say. */
async function complete(
  services: FederatingServices,
  read: ActorDocument,
  known: RemoteActor | undefined,
  update: ActorUpdate | undefined,
): Promise<ActorDocument> {
  const [address, lastUpdate] = [known && (await findNewAddress(services, known, read)), update ?? known?.lastUpdate];
  const shown = { ...read.actor.shown, ...(address && { address }) };
  return { ...read, actor: { ...read.actor, shown, ...(lastUpdate && { lastUpdate }) } };
}

/** Returns null if the account still has the name in its handle. */
async function findNewAddress({ federation }: FederatingServices, known: RemoteActor, { address }: ActorDocument): Promise<string | null> {
  const hasSameName = (other: string): boolean => other.split('@')[0] === address.split('@')[0];
  if (hasSameName(addressOfHandle(known.handle))) return null;
  return known.address && hasSameName(known.address) ? known.address : findPreferredAddress(federation.client, known.uri, address);
}
