import type { UserId } from '../../../events/ids.ts';
import { acceptFollower, removeFollower } from '../../graph/follow-requests/service.ts';
import { live } from '../../model/live-schema.ts';
import { findActorById } from '../actors/queries.ts';
import { fetchProfile } from '../fetches/backfill.ts';
import type { ActivityHandler } from '../inbox/incoming.ts';
import { relationChange, relationPublisher } from '../ledger/publisher.ts';
import { isRetracted, retractAll } from '../ledger/queries.ts';
import { enqueueActivities } from '../outbox/enqueue.ts';
import type { Reaction } from '../outbox/publisher.ts';
import { documentOf, hasType, uriOf } from '../protocol/document.ts';
import { findFederatedUserByUri } from '../server/local-users.ts';
import { contextFor, remoteContext } from '../server/services.ts';
import { enqueueTasks } from '../tasks/task.ts';
import type { Task } from '../tasks/task.ts';

// Local users who follow remote ones. Every remote account is locked here, so a follow is a request until its server accepts it.

const hourMs = 3_600_000;
const repeatAfterMs = [hourMs / 6, 6 * hourMs, 48 * hourMs];

/** Handles Accept and Reject. They are matched by who and whom, because some servers do not repeat the Follow's id. */
export const handleFollowAnswer: ActivityHandler = async ({ services, activity, known, commandId }) => {
  const [uri, embedded] = [uriOf(activity['object']), documentOf(activity['object'])];
  if (known === undefined || (embedded?.['type'] && !hasType(embedded, 'Follow'))) return false;
  const followerUri = uriOf(embedded?.['actor']) ?? uri?.split('/activities/')[0];
  const follower = await findFederatedUserByUri(services, followerUri);
  if (follower === undefined) return true;
  // A late answer to a follow that has ended says nothing about a newer one.
  const isAccepted = hasType(activity, 'Accept');
  if (uri && !isAccepted && (await isRetracted(services.database, { actorUri: followerUri!, uri }))) return true;
  await (isAccepted ? acceptFollower : removeFollower)(remoteContext(services, known), { handle: follower.handle, commandId });
  if (!isAccepted) await retractAll(services.database, { userId: follower.id, kind: 'Follow', target: known.userId }, commandId);
  else await fetchProfile(services, known);
  return true;
};

interface PendingFollow {
  readonly follower: UserId;
  readonly followee: UserId;
  readonly place: number;
  readonly delayMs: number;
}

/** A lost Accept would leave the follow pending forever. Some servers ignore a second Follow, so an Undo goes first. */
export const repeatFollowTask: Task<PendingFollow> = {
  name: 'repeat follow',
  async run(services, { follower, followee, place, delayMs }) {
    const text = `select from ${live}.follow_requests where follower = $1 and followee = $2 and place = $3`;
    if ((await services.database.query({ text, values: [follower, followee, place] })).length === 0) return;
    // Someone who approves followers by hand is asked again only once.
    const isManual = (await contextFor(services, null).loaders.users.load(followee))?.remote?.locked;
    if (isManual && delayMs !== repeatAfterMs.at(-1)) return;
    await enqueueActivities(
      services,
      relationPublisher,
      ...[false, true].map((isOn) => relationChange(follower, followee, { type: 'Follow', target: followee, isOn })),
    );
  },
};

export const watchPendingFollow: Reaction = ({ event, user, place }, services) => {
  if (event.type !== 'UserFollowed') return undefined;
  const followee = event.followeeId;
  const requests = repeatAfterMs.map((delayMs) => ({
    input: { follower: user, followee, place, delayMs },
    host: user,
    userId: user,
    delayMs,
  }));
  return findActorById(services.database, followee).then((actor) => actor && enqueueTasks(services, repeatFollowTask, requests));
};
