import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { toIsoTime } from '../../../../platform/iso-time.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import type { Context } from '../../../model/context.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { heart } from '../../../../text/emoji.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { findObjectUri } from '../../stores/objects/queries.ts';
import { expireAll, findActivityUri, findLikeEmoji, isRetracted, recordRetraction, replaceActivity } from './queries.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { uriOfUser, readKey } from '../../server/local-users.ts';
import { activityUri } from '../../protocol/local-uris.ts';
import { activityKey, type Logged, type Outgoing, type Publisher } from '../outbox/publisher.ts';
import type { DomainEvent } from '../../../../events/event-types.ts';
import { hasLaterFollow } from './current-follow.ts';
import { expectEcho } from './echoes.ts';

interface RelationJob {
  readonly type: 'Follow' | 'Block' | 'Like';
  /** The id of a user, a post or a message. */
  readonly target: string;
  readonly isOn: boolean;
  /** The relation may never have existed, so the Undo is sent only if the ledger has its activity. */
  readonly ifSent?: true;
  /** Only for a Like that is not a heart. */
  readonly emoji?: string;
}

function relationChange(sender: UserId, recipient: UserId, job: RelationJob): Outgoing<RelationJob> {
  const isRetraction = !job.isOn || job.type === 'Block';
  return { sender, job, topic: `${job.type} ${job.target}`, to: [recipient], isRetraction, isState: job.type === 'Follow' };
}

export function followChange(follower: UserId, followee: UserId, isOn: boolean): Outgoing<RelationJob> {
  return relationChange(follower, followee, { type: 'Follow', target: followee, isOn });
}

/** Sends follows, blocks and likes, and their Undo, to the one user whom they concern. The ledger keeps the id that an Undo must name. */
export const relationPublisher: Publisher<RelationJob> = {
  name: 'relation',
  collect({ event, user }, services) {
    const { database } = services;
    const change = (type: RelationJob['type'], recipient: UserId, isOn: boolean, target: string = recipient) =>
      relationChange(user, recipient, { type, target, isOn });
    switch (event.type) {
      case 'UserFollowed':
      case 'UserUnfollowed':
        return change('Follow', event.followeeId, event.type === 'UserFollowed');
      case 'UserBlocked':
        // Some servers ignore Block, and would keep our follow. Others end theirs only for a Block.
        return hasSentFollow(services, event.blockedId, user).then((endsFollow) => [
          relationChange(user, event.blockedId, { type: 'Follow', target: event.blockedId, isOn: false, ifSent: true }),
          { ...change('Block', event.blockedId, true), endsFollow },
        ]);
      case 'UserUnblocked':
        return change('Block', event.blockedId, false);
      case 'PostLiked': {
        const { authorId, postId: target, emoji } = event;
        if (emoji === undefined) return change('Like', authorId, true, target);
        // Some servers keep several reactions of one user, and others ignore a second Like.
        return [
          relationChange(user, authorId, { type: 'Like', target, isOn: false, ifSent: true }),
          relationChange(user, authorId, { type: 'Like', target, isOn: true, ...(emoji !== heart && { emoji }) }),
        ];
      }
      case 'PostUnliked':
        return change('Like', event.authorId, false, event.postId);
      case 'MessageLiked':
        return change('Like', event.senderId, true, event.messageId);
      case 'MessageUnliked':
        return database
          .query<{ sender: UserId }>({ text: `select sender from ${live}.messages where id = $1`, values: [event.messageId] })
          .then((rows) => rows.map(({ sender }) => change('Like', sender, false, event.messageId)));
      default:
        return undefined;
    }
  },
  async write(job, { services, context, actor, id, place, time }) {
    const { type, target, isOn, ifSent, emoji } = job;
    const { database } = services;
    const subject = { userId: viewerOf(context), kind: type, target };
    const object = type === 'Like' ? await findObjectUri(services, target) : (await findActorById(database, target as UserId))?.uri;
    if (object === undefined) return undefined;
    const common = { published: toIsoTime(time), ...(type !== 'Like' && { to: [object] }) };
    const earlier = await findActivityUri(database, subject);
    const isPrivateBlock = type === 'Block' && (await isLocalOnly(services, subject.userId));
    const { isEstablished, isWanted } = type === 'Like' ? await readLike(context, job, earlier) : await readRelation(context, type, target);
    if (!isOn) {
      if (isEstablished || (earlier === undefined && (ifSent || isPrivateBlock))) return undefined;
      await expireAll(database, subject);
      if (type === 'Follow') await expectEcho(database, { actorUri: actor, uri: earlier ?? id }, subject);
      // GoToSocial refuses an Undo whose object has no id.
      return { activity: { ...common, type: 'Undo', object: { id: earlier ?? `${id}/object`, type, actor, object } } };
    }
    if (isPrivateBlock || !isWanted) return undefined;
    // It was collected again, and a later Follow has taken its place.
    if (type === 'Follow' && (await isRetracted(database, { actorUri: actor, uri: id }))) return undefined;
    if (type === 'Follow' && (await hasLaterFollow(database, subject.userId, target as UserId, place))) return undefined;
    await replaceActivity(database, { actorUri: actor, uri: id, emoji }, subject);
    // A server may refuse everything that is addressed to someone who blocks the sender.
    const isMutual = type === 'Block' && (await context.loaders.relations.load(target as UserId)).blockedBy;
    return {
      activity: { ...common, type, object, ...(emoji && { content: emoji, _misskey_reaction: emoji }) },
      ...(isMutual && { ifRefused: 'give-up' as const }),
    };
  },
  // GoToSocial matches an Undo only by the id of its activity, which can be derived again.
  async remember({ event, user, place, time }, services) {
    const [recipient, job] = startedRelation(event) ?? [];
    if (!recipient || !job || !(await findActorById(services.database, recipient))) return;
    const sender = await contextFor(services, null).loaders.users.load(user);
    if (sender === null || sender.remote) return;
    const actorUri = uriOfUser(services.federation.origin, sender);
    const uri = deriveUri(actorUri, user, job, { place, time });
    // Several gateways rebuild the ledger at once, so the order of these calls says nothing.
    if (job.type === 'Follow' && (await hasLaterFollow(services.database, user, recipient, place)))
      await recordRetraction(services.database, { actorUri, uri }, 'later follow');
    else await replaceActivity(services.database, { actorUri, uri }, { userId: user, kind: job.type, target: job.target });
  },
};

/** The id of the activity that was sent for an event. */
export function deriveUri(actorUri: string, sender: UserId, job: RelationJob, event: Pick<Logged, 'place' | 'time'>): string {
  return activityUri(actorUri, activityKey({ sender, publisher: relationPublisher.name, job: JSON.stringify(job), ...event }));
}

/** Likes are left out, because there are many and their Undo matters little. */
function startedRelation(event: DomainEvent): [recipient: UserId, job: RelationJob] | undefined {
  if (event.type === 'UserFollowed') return [event.followeeId, { type: 'Follow', target: event.followeeId, isOn: true }];
  return event.type === 'UserBlocked' ? [event.blockedId, { type: 'Block', target: event.blockedId, isOn: true }] : undefined;
}

/** A job may be older than the relation's current state. */
interface RelationState {
  /** What was last sent still holds, so it must not be undone. */
  readonly isEstablished: boolean;
  /** What the job would begin still holds. */
  readonly isWanted: boolean;
}

/** A Like holds only while the like has its emoji. `earlier` is the id of the last one that was sent. */
async function readLike(
  context: Context,
  { target, isOn, emoji = heart }: RelationJob,
  earlier: string | undefined,
): Promise<RelationState> {
  const { database } = context.services;
  const userId = viewerOf(context);
  const text = `select coalesce(emoji, '${heart}') as emoji from ${live}.likes where user_id = $1 and post_id = $2
    union all select '${heart}' from ${live}.message_likes where user_id = $1 and message_id = $2`;
  const [like] = await database.query<{ emoji: string }>({ name: 'own-like', text, values: [userId, target] });
  if (like === undefined) return { isEstablished: false, isWanted: false };
  const sent = isOn || earlier === undefined ? like.emoji : await findLikeEmoji(database, { userId, kind: 'Like', target });
  return { isEstablished: like.emoji === (sent ?? heart), isWanted: like.emoji === emoji };
}

/** A pending follow is wanted, but not established. */
async function readRelation(context: Context, type: 'Follow' | 'Block', target: string): Promise<RelationState> {
  const { follows, requested, blocks } = await context.loaders.relations.load(target as UserId);
  return type === 'Block' ? { isEstablished: blocks, isWanted: blocks } : { isEstablished: follows, isWanted: follows || requested };
}

/** Whether a remote user has sent a Follow that they have not undone. */
async function hasSentFollow({ database }: FederatingServices, follower: UserId, followee: UserId): Promise<boolean> {
  const target = await readKey(database, followee);
  return target !== undefined && (await findActivityUri(database, { userId: follower, kind: 'Follow', target })) !== undefined;
}
