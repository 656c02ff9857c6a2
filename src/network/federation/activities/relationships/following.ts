import { userIdOf, type UserId } from '../../../../events/ids.ts';
import { acceptFollower, removeFollower } from '../../../graph/follow-requests/service.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { fetchProfile } from '../fetches/backfill.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { followChange, relationPublisher } from '../../delivery/ledger/publisher.ts';
import { isAbout, isRetracted, retractAll } from '../../delivery/ledger/queries.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import type { Trigger } from '../../delivery/outbox/publisher.ts';
import { documentOf, hasType, haveSameOrigin, uriOf } from '../../protocol/document.ts';
import { parseActorUri } from '../../protocol/local-uris.ts';
import { contextFor, remoteContext, type FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { claimEcho } from '../../delivery/ledger/echoes.ts';
import { restateFollows } from '../agreement/restated-follows.ts';

// Local users who follow remote ones. Every remote account is locked here, so a follow is a request until its server accepts it.

const hourMs = 3_600_000;
/** The wait before each repetition of an unanswered Follow. */
const repeatAfterMs = [hourMs / 6, 6 * hourMs, 48 * hourMs];

/** Handles Accept and Reject. An embedded Follow is matched by who and whom, because some servers do not repeat its id. */
export const handleFollowAnswer: ActivityHandler = async ({ services, activity, known, commandId }) => {
  const [uri, embedded] = [uriOf(activity['object']), documentOf(activity['object'])];
  if (known === undefined || (embedded?.['type'] && !hasType(embedded, 'Follow'))) return false;
  const actorUri = uriOf(embedded?.['actor']) ?? uri?.split('/activities/')[0] ?? '';
  const key = parseActorUri(services.federation.origin, actorUri);
  if (key === undefined) return false;
  const { database } = services;
  const subject = { userId: userIdOf(key, services.namespace), kind: 'Follow', target: known.userId };
  // Servers also accept and reject likes, reposts and quotes by their id.
  if (!embedded?.['type'] && !(uri && (await isAbout(database, { actorUri, uri }, subject)))) return false;

  const isAccepted = hasType(activity, 'Accept');
  if (!isAccepted && uri && haveSameOrigin(uri, known.uri) && (await claimEcho(database, subject, commandId))) {
    // The server may have handled a newer Follow before the Undo, and then no longer has it.
    await restateFollows(services, known.userId, subject.userId);
    return true;
  }

  // A late answer to a follow that has ended says nothing about a newer one, unless the account accepts everyone.
  const isLate = uri !== undefined && (await isRetracted(database, { actorUri, uri }));
  if (isLate && isAccepted && (await isAbout(database, { actorUri, uri }, subject)))
    await undoIfEnded(services, subject.userId, known.userId);
  if (isLate && (!isAccepted || (await approvesManually(services, known.userId)))) return true;
  const context = remoteContext(services, known);
  if (isAccepted && !(await context.loaders.relations.load(subject.userId)).requestedBy) return true;
  const result = await (isAccepted ? acceptFollower : removeFollower)(context, { handle: subject.userId, commandId });
  // A suspended account accepts no commands, so the follower ends the follow.
  if (!isAccepted && !result.ok)
    await sendCommand(contextFor(services, null), { type: 'UnfollowUser', followeeId: known.userId }, commandId, subject.userId);
  if (!isAccepted) await retractAll(database, subject, commandId);
  else await fetchProfile(services, known);
  return true;
};

/** The Reject of an earlier follow can cross a new Follow and end it here. If the other server then accepts it, only that server counts it. */
async function undoIfEnded(services: FederatingServices, follower: UserId, followee: UserId): Promise<void> {
  await waitForLogTail(services);
  const { follows, requested } = await contextFor(services, follower).loaders.relations.load(followee);
  if (!follows && !requested) await enqueueActivities(services, relationPublisher, followChange(follower, followee, false));
}

async function approvesManually(services: FederatingServices, userId: UserId): Promise<boolean> {
  return (await contextFor(services, null).loaders.users.load(userId))?.remote?.locked ?? false;
}

interface PendingFollow {
  readonly follower: UserId;
  readonly followee: UserId;
  readonly place: number;
  /** An index into `repeatAfterMs`. */
  readonly round: number;
}

/** A lost Accept would leave the follow pending forever. Some servers ignore a second Follow, so an Undo goes first. */
export const repeatFollowTask: Task<PendingFollow> = {
  name: 'repeat follow',
  async run(services, pending) {
    const { follower, followee, place, round } = pending;
    const text = `select from ${live}.follow_requests where follower = $1 and followee = $2 and place = $3`;
    if ((await services.database.query({ text, values: [follower, followee, place] })).length === 0) return;
    if (round < repeatAfterMs.length - 1) {
      await scheduleRepeat(services, { ...pending, round: round + 1 });
      // Someone who approves followers by hand is asked again only in the last round.
      if (await approvesManually(services, followee)) return;
    }
    await enqueueActivities(services, relationPublisher, ...[false, true].map((isOn) => followChange(follower, followee, isOn)));
  },
};

export const watchPendingFollow: Trigger = ({ event, user, place }, services) => {
  if (event.type !== 'UserFollowed') return undefined;
  const pending = { follower: user, followee: event.followeeId, place, round: 0 };
  return findActorById(services.database, pending.followee).then((actor) => actor && scheduleRepeat(services, pending));
};

/** These tasks have their own lane, so that thousands of imported follows leave room for the user's other tasks. */
function scheduleRepeat(services: FederatingServices, input: PendingFollow): Promise<void> {
  const { follower, round } = input;
  return enqueueTasks(services, repeatFollowTask, [
    { input, host: `follows of ${follower}`, userId: follower, delayMs: repeatAfterMs[round]! },
  ]);
}
