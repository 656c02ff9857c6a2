import type { UserId } from '../../../events/ids.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { notifiedParticipantsOf, rowsIfPostHas } from '../../content/posts/parts.ts';
import { live } from '../../model/sql/live-schema.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { isSilent } from '../../content/posts/details.ts';
import { isChannelId } from '../../model/values/channel.ts';
import { hasNoPost } from '../../model/declarations/post-removal.ts';
import { ifFollowersOnly } from '../../content/narrowing/events.ts';
import { periodSql } from './groups/rule.ts';

/** An SQL condition. A like or repost refers to the recipient's own post, and a follow has no post. */
const isAboutActorsPost = `kind not in ('FOLLOW', 'LIKE', 'REPOST')`;

/** A table and a condition for the row `notified`: the post at `place` has notified the recipient as a reply or quote. */
export const selectNotified = (recipient: string, place: string): string =>
  `${live}.notifications notified where (notified.place, notified.recipient) = (${place}, ${recipient}) and ${isAboutActorsPost}`;

/** `selectNotified` as an SQL condition. `groupsThreads` is a condition too. */
export const wasNotifiedAt = (recipient: string, place: string, groupsThreads = 'false'): string =>
  `exists (select from ${selectNotified(recipient, place)} and not (is_channel_reply and ${groupsThreads}) offset 0)`;

/** What the members of a group of reactions have in common, besides the recipient and the kind. */
export const reactionColumns = { period: periodSql('notified_at'), subject: `(case when kind = 'FOLLOW' then recipient else about end)` };

export const isReaction = `kind in ('FOLLOW', 'LIKE', 'REPOST')`;

const keyOf = (recipient: UserId, kind: string, actor: UserId, about: string) => ({ recipient, kind, actor, about });

const addedAt = (time: number, isChannelReply = false) => ({ notified_at: time, undone: false, is_channel_reply: isChannelReply });

/**
 * Users are notified only once about the same like, repost or follow. Undoing the action marks its row as `undone`, and repeating the
 * action restores the row at its original position. Mentions are in the separate `mentions` table.
 */
export const notifications = readModelTable({
  name: 'notifications',
  columns: {
    recipient: 'uuid not null',
    kind: 'text collate "C" not null',
    actor: 'uuid not null',
    // The post's id or, for a follow, the follower's id.
    about: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    notified_at: 'bigint not null',
    undone: 'boolean not null',
    // A list with the kind `THREAD` leaves these rows out. The index sets them apart, because a thread can have any number.
    is_channel_reply: 'boolean not null',
  },
  key: ['recipient', 'kind', 'actor', 'about'],
  uniqueIndexes: { notifications_by_kind: '(recipient, kind, is_channel_reply, place)' },
  indexes: {
    notifications_about: '(about)',
    notifications_by_group: `(recipient, kind, ${reactionColumns.period}, ${reactionColumns.subject}, place) where ${isReaction}`,
    notifications_undone: '(actor) where undone',
    // Tells whether a post has notified a user, because it must not notify them again in another way.
    notifications_of_posts: `(place, recipient) include (is_channel_reply) where ${isAboutActorsPost}`,
  },
  addedBy: {
    UserFollowed: ({ followeeId, originalTime }, { user, time }) =>
      originalTime === undefined && !isChannelId(followeeId) ? { ...addedAt(time), ...keyOf(followeeId, 'FOLLOW', user, user) } : [],
    PostLiked: ({ postId, authorId, originalTime }, { user, time }) =>
      authorId === user || originalTime !== undefined ? [] : { ...addedAt(time), ...keyOf(authorId, 'LIKE', user, postId) },
    PostReposted: ({ postId, authorId, originalTime }, { user, time }) =>
      authorId === user || originalTime !== undefined ? [] : { ...addedAt(time), ...keyOf(authorId, 'REPOST', user, postId) },
    PostCreated: rowsIfPostHas(['parent', 'quote'], (event, { user, time }) => {
      if (isSilent(event)) return [];
      const { postId, inReplyTo, details } = event;
      // An event notifies each user only once: REPLY takes precedence over QUOTE, and QUOTE over CONVERSATION.
      const kinds = new Map(notifiedParticipantsOf(event, user).map((other) => [other, 'CONVERSATION']));
      if (details?.quote) kinds.set(details.quote.authorId, 'QUOTE');
      if (inReplyTo) kinds.set(inReplyTo.authorId, 'REPLY');
      kinds.delete(user);
      return [...kinds].map(([recipient, kind]) => ({
        ...addedAt(time, kind !== 'QUOTE' && details?.channel !== undefined),
        ...keyOf(recipient, kind, user, postId),
      }));
    }),
  },
  // A like or repost that is recorded after the post's deletion notifies nobody.
  unless: [
    wasDeleted('new.recipient'),
    `new.kind in ('LIKE', 'REPOST') and ${hasNoPost(`posts.id = new.about and not (closed and new.kind = 'REPOST')`)}`,
  ],
  upserts: ['undone'],
  changedBy: {
    UserFollowed: ({ followeeId }, { user }) => ({ undone: false, ...keyOf(followeeId, 'FOLLOW', user, user) }),
    UserUnfollowed: ({ followeeId }, { user }) => ({ undone: true, ...keyOf(followeeId, 'FOLLOW', user, user) }),
    FollowerRemoved: ({ followerId }, { user }) => ({ undone: true, ...keyOf(user, 'FOLLOW', followerId, followerId) }),
    // A block removes follows in both directions. Unblocking also undoes the notifications of follows that were ignored during the block.
    UserBlocked: ({ blockedId }, { user }) => undoFollowsBetween(user, blockedId),
    UserUnblocked: ({ blockedId }, { user }) => undoFollowsBetween(user, blockedId),
    PostLiked: ({ postId, authorId }, { user }) => ({ undone: false, ...keyOf(authorId, 'LIKE', user, postId) }),
    PostUnliked: ({ postId, authorId }, { user }) => ({ undone: true, ...keyOf(authorId, 'LIKE', user, postId) }),
    PostReposted: ({ postId, authorId }, { user }) => ({ undone: false, ...keyOf(authorId, 'REPOST', user, postId) }),
    RepostUndone: ({ postId, authorId }, { user }) => ({ undone: true, ...keyOf(authorId, 'REPOST', user, postId) }),
  },
  removedBy: {
    PostDeleted: ({ postId }) => ({ about: postId }),
    PostNarrowed: ifFollowersOnly((postId) => ({ about: postId, kind: 'REPOST' })),
  },
  onPostRemoval: { by: 'about', where: isAboutActorsPost },
  onAccountDeletion: 'in-batches',
});

function undoFollowsBetween(one: UserId, other: UserId) {
  return [
    { undone: true, ...keyOf(one, 'FOLLOW', other, other) },
    { undone: true, ...keyOf(other, 'FOLLOW', one, one) },
  ];
}
