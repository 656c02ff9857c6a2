import type { MinuteCounter } from '../../server/minute-counter.ts';
import type { SignedRequest } from '../../protocol/signatures/signature.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import {
  followerSyncHeader,
  readFollowerDigest,
  digestFollowers,
  followerSyncUri,
  type FollowerDigest,
} from '../../protocol/follower-sync.ts';
import { haveSameOrigin, hostOf, isUri, documentOf, uriOf, urisOf, type Document } from '../../protocol/document.ts';
import { readSignature } from '../../protocol/signatures/verify.ts';
import { actorUri, parseActorUri } from '../../protocol/local-uris.ts';
import { ActivityRefused } from '../../stores/actors/incoming.ts';
import { isTemporary, ignoreFetchFailure } from '../../delivery/tasks/task.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { followChange, relationPublisher } from '../../delivery/ledger/publisher.ts';
import { userIdOf, type UserId } from '../../../../events/ids.ts';
import type { AccountKey } from '../../../../platform/handle.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import { limits } from '../../../../config/limits.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';

// Compares which local users follow a remote account with what its server counts. A follow needs both sides, so it ends if either lacks it.

declare module '../../server/services.ts' {
  interface Federation {
    /** By host. */
    readonly followerSyncs: MinuteCounter;
  }
}

const pagesMax = 10;

/**
 * Runs before the activity is handled, so that a followers-only post is never shown to someone whom its author's server does not count.
 * @throws {ActivityRefused}, or {FetchFailed} if the sender should try again.
 */
export async function checkFollowerDigest(
  services: FederatingServices,
  request: SignedRequest,
  actor: RemoteActor | undefined,
): Promise<void> {
  const header = request.headers[followerSyncHeader];
  if (typeof header !== 'string' || actor === undefined || actor.isSuspended) return;
  const stated = readFollowerDigest(header);
  if (stated?.collectionId !== actor.followersUri || !haveSameOrigin(stated.url, actor.uri)) return;
  if (!readSignature(request, services.clock.now()).covered.includes(followerSyncHeader)) return;
  const followers = (await readFollowers(services, actor)).filter(({ isPending }) => !isPending);
  if (digestFollowers(followers.map(({ key }) => actorUri(services.federation.origin, key))) === stated.digest) return;
  if (!mayCorrect(services, actor)) throw new ActivityRefused(429, 'The followers of too many accounts are being synchronized.');
  await syncFollowers(services, actor, stated).catch((error: unknown) => {
    if (isTemporary(error) && followers.length > 0) throw error;
    ignoreFetchFailure(error);
  });
}

/**
 * Without a digest from the server, this asks at the path that Mastodon and Starling use.
 * @throws {FetchFailed}
 */
export async function syncFollowers(services: FederatingServices, actor: RemoteActor, stated?: FollowerDigest): Promise<void> {
  // A follow that begins during the fetch may be missing from its result.
  const before = await readFollowers(services, actor);
  const uris = await fetchFollowers(services, actor, stated?.url ?? followerSyncUri(actor.uri));
  const counted = new Set(uris.flatMap((uri) => parseActorUri(services.federation.origin, uri) ?? []));

  const context = contextFor(services, null);
  for (const { id: followerId, key, isPending, isSending } of before) {
    if (counted.has(key) && isPending && !isSending) await sendCommand(context, { type: 'AcceptFollower', followerId }, null, actor.userId);
    if (!counted.has(key) && !isPending) await sendCommand(context, { type: 'RemoveFollower', followerId }, null, actor.userId);
  }
  for (const { key } of await readFollowers(services, actor)) counted.delete(key);
  const undoes = [...counted]
    .filter(() => mayCorrect(services, actor))
    .map((key) => followChange(userIdOf(key, services.namespace), actor.userId, false));
  await enqueueActivities(services, relationPublisher, ...undoes);
}

const mayCorrect = ({ federation }: FederatingServices, { uri }: RemoteActor): boolean =>
  federation.followerSyncs.add(hostOf(uri)) <= limits.followerSyncsPerMinuteMax;

interface Follower {
  readonly id: UserId;
  readonly key: AccountKey;
  readonly isPending: boolean;
  /** The request has not reached the server, which may therefore still count an earlier follow. */
  readonly isSending: boolean;
}

async function readFollowers(services: FederatingServices, { userId, uri }: RemoteActor): Promise<Follower[]> {
  await waitForLogTail(services);
  const text = `select users.id, user_key as key, is_pending as "isPending", is_pending and (
        pairs.place > (select place from starling.federation_checkpoints where log_id = $3)
        or exists (select from starling.federation_deliveries where host = $2 and sender = follower and publisher = 'relation')) as "isSending"
    from (select follower, place, false as is_pending from ${live}.follows where followee = $1
      union all select follower, place, true from ${live}.follow_requests where followee = $1) pairs join ${live}.users on users.id = follower`;
  return services.database.query({ name: 'local-followers', text, values: [userId, hostOf(uri), services.logId] });
}

async function fetchFollowers({ federation }: FederatingServices, actor: RemoteActor, url: string): Promise<string[]> {
  let [uris, next] = [new Array<string>(), url as unknown];
  for (let pages = 0; pages < pagesMax; pages += 1) {
    const page: Document | undefined =
      isUri(next) && haveSameOrigin(next, actor.uri) ? await federation.client.fetchDocument(next) : documentOf(next);
    const items = page?.['orderedItems'] ?? page?.['items'];
    if (page === undefined || !haveSameOrigin(uriOf(page['id']) ?? url, actor.uri) || (items ?? page['first']) === undefined) break;
    uris = uris.concat(urisOf(items));
    next = items === undefined ? page['first'] : page['next'];
    if (next === undefined || next === null) return uris;
  }
  throw new FetchFailed('refused', 'the list of followers is incomplete');
}
