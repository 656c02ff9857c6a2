import type { UserId } from '../../../../events/ids.ts';
import type { EventContext } from '../../../../projections/tables/table.ts';
import { wasDeleted } from '../../../identity/accounts/inactive-accounts.ts';
import { readModelTable } from '../../../model/declarations/table.ts';
import { isChannelId } from '../../../model/values/channel.ts';
import type { ChannelKind, ModerationKind } from '../notification.ts';
import { type PostRemoved, notifiesOfRemoval, notifiesOfRestoration } from '../../../content/removals/events.ts';

const keyOf = (recipient: UserId, channel: UserId, kind: ChannelKind | ModerationKind, about: string) => ({
  recipient,
  channel_id: channel,
  kind,
  about,
});

/** Where the managers decide, they act for the channel and stay unnamed. The recipient is then given as the actor. */
const rowOf = (recipient: UserId, kind: ChannelKind | ModerationKind, actor: UserId, { user, time }: EventContext) => ({
  ...keyOf(recipient, user, kind, actor),
  actor,
  reason: null,
  notified_at: time,
});

type Removal = Pick<PostRemoved, 'postId' | 'channelId' | 'reason'>;

/** In these keys, the author takes the place of a channel if there is none. */
const removalKey = (author: UserId, { postId, channelId }: Removal) =>
  keyOf(author, channelId ?? author, channelId ? 'CHANNEL_POST_REMOVED' : 'POST_REMOVED', postId);
const restorationKey = (author: UserId, postId: string) => keyOf(author, author, 'POST_RESTORED', postId);

const toRemovalRow = (removal: Removal, { user, time }: EventContext) => ({
  ...removalKey(user, removal),
  actor: user,
  reason: removal.reason || null,
  notified_at: time,
});

const invitationAnswer = (accepted: boolean) => (accepted ? 'CHANNEL_INVITATION_ACCEPTED' : 'CHANNEL_INVITATION_DECLINED');
const requestAnswer = (accepted: boolean) => (accepted ? 'CHANNEL_REQUEST_APPROVED' : 'CHANNEL_REQUEST_DECLINED');

/**
 * The notifications about removed and restored posts and about channels, except requests to join. A new answer replaces the earlier ones. The row of an
 * invitation stays until the user joins, so that withdrawing and repeating it notifies nobody again.
 */
export const channelNotifications = readModelTable({
  name: 'channel_notifications',
  columns: {
    recipient: 'uuid not null',
    channel_id: 'uuid not null',
    kind: 'text collate "C" not null',
    // The id of the removed or restored post, and otherwise the actor.
    about: 'uuid not null',
    actor: 'uuid not null',
    reason: 'text',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    notified_at: 'bigint not null',
  },
  key: ['recipient', 'channel_id', 'kind', 'about'],
  indexes: {
    // Every row meets the condition. It keeps deletions from preferring this index to the key, and reading all of a user's invitations.
    channel_notifications_by_kind: `(recipient, kind, place) where kind <> 'CHANNEL_REQUEST'`,
    channel_notifications_by_channel: '(channel_id)',
    channel_notifications_by_actor: '(actor)',
  },
  addedBy: {
    ChannelInvitationSent: ({ userId, by }, context) =>
      by ? rowOf(userId, 'CHANNEL_INVITATION', by === context.user ? userId : by, context) : [],
    ChannelInvitationAnswered: ({ userId, accepted, senderId }, context) =>
      senderId ? rowOf(senderId, invitationAnswer(accepted), userId, context) : [],
    ChannelRequestAnswered: ({ userId, accepted }, context) => rowOf(userId, requestAnswer(accepted), userId, context),
    ChannelManagerAdded: ({ userId, notifies }, context) => (notifies ? rowOf(userId, 'CHANNEL_MANAGER_APPOINTED', userId, context) : []),
    ChannelPostRemoved: (event, context) => (event.channelId ? toRemovalRow(event, context) : []),
    PostRemoved: (event, context) => (notifiesOfRemoval(event) ? toRemovalRow(event, context) : []),
    PostRestored: (event, { user, time }) =>
      notifiesOfRestoration(event, user) ? { ...restorationKey(user, event.postId), actor: user, reason: null, notified_at: time } : [],
    ChannelOwnerChanged: ({ userId, by }, context) => (by === userId ? [] : rowOf(userId, 'OWNERSHIP_TRANSFERRED', userId, context)),
    ChannelLinkUsed: ({ userId, creatorId, admits }, context) =>
      admits && creatorId ? rowOf(creatorId, 'JOINED_BY_LINK', userId, context) : [],
  },
  unless: [wasDeleted('new.recipient'), wasDeleted('new.channel_id'), wasDeleted('new.actor')],
  removedBy: {
    FollowerAccepted: ({ followerId }, { user }) =>
      isChannelId(user) ? { recipient: followerId, channel_id: user, kind: 'CHANNEL_INVITATION' } : [],
    ChannelInvitationAnswered: ({ userId, senderId }, { user }) =>
      senderId ? [true, false].map((accepted) => keyOf(senderId, user, invitationAnswer(accepted), userId)) : [],
    ChannelRequestAnswered: ({ userId }, { user }) => [true, false].map((accepted) => keyOf(userId, user, requestAnswer(accepted), userId)),
    PostRemoved: (event, { user }) => [restorationKey(user, event.postId), removalKey(user, event)],
    PostRestored: (event, { user }) => removalKey(user, event),
    ChannelManagerRemoved: ({ userId }, { user }) => keyOf(userId, user, 'CHANNEL_MANAGER_APPOINTED', userId),
    ChannelOwnerChanged: (_, { user }) => ({ channel_id: user, kind: 'OWNERSHIP_TRANSFERRED' }),
    ChannelLinkUsed: ({ userId, creatorId, admits }, { user }) =>
      admits && creatorId ? keyOf(creatorId, user, 'JOINED_BY_LINK', userId) : [],
  },
  onAccountDeletion: { deleteBy: ['recipient', 'channel_id', 'actor'] },
});
