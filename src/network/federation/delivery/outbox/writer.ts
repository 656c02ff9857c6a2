import { LRUCache } from 'lru-cache';
import { hasChosen } from '../../../identity/privacy/table.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { withContext } from '../../protocol/vocabulary/context.ts';
import { activityUri, actorUri, serverActorUri } from '../../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import type { Pending } from './queue.ts';
import { watchFormerFollowers } from './audience.ts';
import { activityKey, type Publisher, type Written } from './publisher.ts';
import type { AccountKey } from '../../../../platform/handle.ts';

export interface Prepared extends Pick<Written, 'reveals' | 'ifRefused' | 'exceptHost'> {
  /** Set with `reveals`. */
  readonly countsFormerFollower?: Awaited<ReturnType<typeof watchFormerFollowers>>;
  readonly body: Buffer;
  readonly signedBy: string;
}

/** Long enough to write an activity once for many hosts, and short enough that a deletion stops it. */
const cachedMs = 1_000;

/** Returns a function that writes the body of a delivery, or returns undefined if there is nothing to send. */
export function createWriter(
  services: FederatingServices,
  publishers: readonly Publisher<unknown>[],
): (pending: Pending) => Promise<Prepared | undefined> {
  const { origin } = services.federation;
  const cache = new LRUCache<string, { readonly at: number; readonly prepared: Promise<Prepared | undefined> }>({ max: 256 });

  async function findSenderUri({ sender, isRetraction }: Pending): Promise<string | undefined> {
    if (sender === null) return serverActorUri(origin);
    const [user] = await services.database.query<{ key: AccountKey }>({
      name: 'federation-sender',
      text: `select user_key as key from ${live}.users where id = $1 and ($2 or not (${isInactive('users.id')} or ${hasChosen('users.id', 'localOnly')}))`,
      values: [sender, isRetraction],
    });
    return user && actorUri(origin, user.key);
  }

  async function write(pending: Pending, key: string): Promise<Prepared | undefined> {
    const { sender, host, job, place, time, isRetraction } = pending;
    const publisher = publishers.find(({ name }) => name === pending.publisher);
    if (publisher === undefined) throw new Error('a newer node has queued this activity');
    // A read model that is being rebuilt would make the content look deleted, or bring back what was.
    await waitForLogTail(services);
    const actor = await findSenderUri(pending);
    if (actor === undefined) return undefined;
    const id = activityUri(actor, key);
    const written = await publisher.write(JSON.parse(job), {
      services,
      context: contextFor(services, sender),
      actor,
      host,
      id,
      place,
      time,
      isRetraction,
    });
    if (written === undefined) return undefined;
    const { activity, ...rest } = written;
    const watching = rest.reveals && sender && { countsFormerFollower: await watchFormerFollowers(services, sender) };
    return { ...rest, ...watching, signedBy: actor, body: Buffer.from(JSON.stringify(withContext({ id, actor, ...activity }))) };
  }

  return (pending) => {
    const [key, now] = [activityKey(pending), services.clock.monotonicMs()];
    const cacheKey = publishers.find(({ name }) => name === pending.publisher)?.variesByHost ? `${key} ${pending.host}` : key;
    let cached = cache.get(cacheKey);
    if (cached === undefined || now - cached.at > cachedMs) cache.set(cacheKey, (cached = { at: now, prepared: write(pending, key) }));
    return cached.prepared;
  };
}
