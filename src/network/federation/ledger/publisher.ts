import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';
import { isLocalOnly } from '../../identity/privacy/reach.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/live-schema.ts';
import { findActorById } from '../actors/queries.ts';
import { findObjectUri } from '../objects/queries.ts';
import type { Outgoing, Publisher } from '../outbox/publisher.ts';
import { expireAll, findActivityUri, recordActivity, retractAll } from './queries.ts';

interface RelationJob {
  readonly type: 'Follow' | 'Block' | 'Like';
  /** The id of a user, a post or a message. */
  readonly target: string;
  readonly isOn: boolean;
  /** The relation may never have existed, so the Undo is sent only if the ledger has its activity. */
  readonly ifSent?: true;
}

export function relationChange(sender: UserId, recipient: UserId, job: RelationJob): Outgoing<RelationJob> {
  return { sender, job, to: [recipient], isRetraction: !job.isOn || job.type === 'Block' };
}

/** Sends follows, blocks and likes, and their Undo, to the one user whom they concern. The ledger keeps the id that an Undo must name. */
export const relationPublisher: Publisher<RelationJob> = {
  name: 'relation',
  collect({ event, user }, { database }) {
    const change = (type: RelationJob['type'], recipient: UserId, isOn: boolean, target: string = recipient) =>
      relationChange(user, recipient, { type, target, isOn });
    switch (event.type) {
      case 'UserFollowed':
      case 'UserUnfollowed':
        return change('Follow', event.followeeId, event.type === 'UserFollowed');
      case 'UserBlocked':
        // Some servers ignore Block, and would keep the follow.
        return [
          relationChange(user, event.blockedId, { type: 'Follow', target: event.blockedId, isOn: false, ifSent: true }),
          change('Block', event.blockedId, true),
        ];
      case 'UserUnblocked':
        return change('Block', event.blockedId, false);
      case 'PostLiked':
      case 'PostUnliked':
        return change('Like', event.authorId, event.type === 'PostLiked', event.postId);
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
  async write({ type, target, isOn, ifSent }, { services, context, actor, id, time }) {
    const { database } = services;
    const subject = { userId: viewerOf(context), kind: type, target };
    const object = type === 'Like' ? await findObjectUri(services, target) : (await findActorById(database, target as UserId))?.uri;
    if (object === undefined) return undefined;
    const common = { published: toIsoTime(time), ...(type !== 'Like' && { to: [object] }) };
    const earlier = await findActivityUri(database, subject);
    const isPrivateBlock = type === 'Block' && (await isLocalOnly(services, subject.userId));
    if (!isOn) {
      if (earlier === undefined && (ifSent || isPrivateBlock)) return undefined;
      await expireAll(database, subject);
      return { activity: { ...common, type: 'Undo', object: { id: earlier, type, actor, object } } };
    }
    if (isPrivateBlock || (type === 'Follow' && !(await wantsToFollow(context, target as UserId)))) return undefined;
    if (earlier !== undefined && earlier !== id) await retractAll(database, subject, id);
    await recordActivity(database, { actorUri: actor, uri: id }, subject);
    return { activity: { ...common, type, object } };
  },
};

/** A repeated Follow may be queued behind the Undo of a user who has just given up. */
async function wantsToFollow({ loaders }: Context, followee: UserId): Promise<boolean> {
  const { follows, requested } = await loaders.relations.load(followee);
  return follows || requested;
}
