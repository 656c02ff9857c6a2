import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { followUser, unfollowUser } from '../../../graph/follows/service.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { endFollows } from '../../stores/actors/end-follows.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { findActivityUri, isRetracted, rememberRelation } from '../../delivery/ledger/queries.ts';
import { identify, perform, type Reversible } from '../../delivery/ledger/reversible.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import type { Outgoing, Publisher } from '../../delivery/outbox/publisher.ts';
import { uriOf, withoutFragment } from '../../protocol/document.ts';
import { parseActorUri } from '../../protocol/local-uris.ts';
import { findFederatedUserByUri, idOfKey, readKey } from '../../server/local-users.ts';
import { isFollowWithdrawn } from './withdrawn-follows.ts';
import { keyOf } from '../../../model/rows/user-row.ts';

// Remote users who follow local ones.

export const follow: Reversible = {
  kind: 'Follow',
  types: ['Follow'],
  isExclusive: true,
  findTarget: async ({ federation }, uri) => parseActorUri(federation.origin, uri),
  isWithdrawn: isFollowWithdrawn,
  set: (context, key, isOn) => (isOn ? followUser : unfollowUser)(context, { handle: idOfKey(context.services, key)! }),
};

/** Every Follow is answered, even a repeated one, because the first answer may have been lost. */
export const handleFollow: ActivityHandler = async (incoming) => {
  const { services, activity } = incoming;
  // The Undo of a Block may have arrived a moment ago.
  await waitForLogTail(services);
  const followee = await findFederatedUserByUri(services, uriOf(activity['object']));
  if (followee === undefined) return true;
  const [actor, { uri, published }] = [await incoming.ensureActor(), identify(incoming)];
  await perform(services, follow, { actor, uri, published, target: keyOf(followee) });
  await enqueueActivities(services, answerPublisher, answer(followee.id, actor.userId, uri));
  return true;
};

interface AnswerJob {
  readonly followerId: UserId;
  readonly followUri: string | undefined;
}

function answer(followee: UserId, followerId: UserId, followUri?: string): Outgoing<AnswerJob> {
  return { sender: followee, job: { followerId, followUri }, topic: `follower ${followerId}`, to: [followerId], isState: true };
}

const endingFollow = { isRetraction: true, endsFollow: true };

/**
 * Sends Accept or Reject, according to the state of the follow at that moment. A pending request gets neither. The end of a follow is left out only
 * if its follower has undone it, is deleted, or has been accepted again.
 */
export const answerPublisher: Publisher<AnswerJob> = {
  name: 'follow answer',
  collect({ event, user, place }, { database }) {
    if (event.type === 'FollowerAccepted') return answer(user, event.followerId);
    if (event.type === 'FollowerRemoved') return { ...answer(user, event.followerId), ...endingFollow };
    if (event.type === 'UserBlocked') return { ...answer(user, event.blockedId), ...endingFollow };
    if (event.type !== 'AccountUnlocked') return undefined;
    const text = `select follower from ${live}.follows join ${live}.remote_actors on user_id = follower
      where followee = $1 and follows.place between (select place from ${live}.locks where user_id = $1 and ended = $2) and $2`;
    return database
      .query<{ follower: UserId }>({ text, values: [user, place] })
      .then((rows) => rows.map(({ follower }) => answer(user, follower)));
  },
  async write({ followerId, followUri }, { services, context, actor, isRetraction }) {
    const { database, federation } = services;
    const [follower, { followedBy, requestedBy, blocks, blockedBy }] = await Promise.all([
      findActorById(database, followerId),
      context.loaders.relations.load(followerId),
    ]);
    const target = parseActorUri(federation.origin, actor)!;
    const id = followUri ?? (await findActivityUri(database, { userId: followerId, kind: follow.kind, target }));
    if (follower === undefined || (requestedBy && !isRetraction) || (blocks && id === undefined)) return undefined;
    // Servers match a Reject by who and whom, so the answer to a withdrawn Follow could end a newer one.
    if (followUri && (await isRetracted(database, { actorUri: follower.uri, uri: followUri }))) return undefined;
    if (isRetraction && followedBy) return undefined;
    // The server may still count the follow that has ended. It drops the newer request along with it, so this site does too.
    if (requestedBy) await endFollows(services, 'pair.member = $1 and pair.other = $2 and is_followed', [viewerOf(context), followerId]);
    const object = { id: id ?? unknownFollowUri(follower.uri), type: 'Follow', actor: follower.uri, object: actor };
    const activity = { type: followedBy && !follower.isSuspended ? 'Accept' : 'Reject', to: [follower.uri], object };
    // Someone who has undone their Follow or blocked the sender no longer follows, whatever their server responds.
    return { activity, ...(isRetraction && { ifRefused: id === undefined || blockedBy ? 'give-up' : 'insist' }) };
  },
  async remember({ event, user }, services) {
    if (event.type !== 'UserFollowed' && event.type !== 'UserUnfollowed') return;
    const follower = await findActorById(services.database, user);
    const target = follower && (await readKey(services.database, event.followeeId));
    if (!follower || !target) return;
    const subject = { userId: user, kind: follow.kind, target };
    await rememberRelation(
      services.database,
      { actorUri: follower.uri, uri: unknownFollowUri(follower.uri) },
      subject,
      event.type === 'UserFollowed',
    );
  },
};

/** GoToSocial needs an id for the Follow, but matches it by who and whom. */
export const unknownFollowUri = (followerUri: string): string => `${withoutFragment(followerUri)}#follow`;
