import type { UserId } from '../../../events/ids.ts';
import { readModelTable } from '../../model/table.ts';
import { notifiedParticipantsOf, rowsIfPostHas } from '../../content/posts/parts.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';

const notified = (recipient: UserId, kind: string, actor: UserId, about: string) => ({ recipient, kind, actor, about });

/**
 * What users are told that others did. Nobody is told twice of the same like, repost or follow: when it is undone its row stays, marked as
 * undone, and when it is done again the row counts again, at its old place. Mentions stand in a table of their own, by handle.
 */
export const notifications = readModelTable({
  name: 'notifications',
  columns: {
    recipient: 'uuid not null',
    kind: 'text collate "C" not null',
    actor: 'uuid not null',
    // The post, or for a follow the actor.
    about: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    notified_at: 'bigint not null',
    undone: 'boolean not null',
  },
  key: ['recipient', 'kind', 'actor', 'about'],
  uniqueIndexes: { notifications_by_place: '(recipient, place)' },
  indexes: { notifications_about: '(about)' },
  addedBy: {
    UserFollowed: ({ followeeId }, { user, time }) => ({ notified_at: time, undone: false, ...notified(followeeId, 'FOLLOW', user, user) }),
    PostLiked: ({ postId, authorId }, { user, time }) =>
      authorId === user ? [] : { notified_at: time, undone: false, ...notified(authorId, 'LIKE', user, postId) },
    PostReposted: ({ postId, authorId }, { user, time }) =>
      authorId === user ? [] : { notified_at: time, undone: false, ...notified(authorId, 'REPOST', user, postId) },
    PostCreated: rowsIfPostHas(['parent', 'quote'], (event, { user, time }) => {
      if (event.history) return [];
      const { postId, inReplyTo, details } = event;
      // One event tells one user one thing: the last of these.
      const kinds = new Map(notifiedParticipantsOf(event, user).map((other) => [other, 'CONVERSATION']));
      if (details?.quote) kinds.set(details.quote.authorId, 'QUOTE');
      if (inReplyTo) kinds.set(inReplyTo.authorId, 'REPLY');
      kinds.delete(user);
      return [...kinds].map(([recipient, kind]) => ({ notified_at: time, undone: false, ...notified(recipient, kind, user, postId) }));
    }),
  },
  // A like that stands in the log after the end of its post tells nobody.
  unless: [
    wasDeleted('new.recipient'),
    `new.kind in ('LIKE', 'REPOST') and not exists (select from schema.posts where posts.id = new.about)`,
  ],
  changedBy: {
    UserFollowed: ({ followeeId }, { user }) => ({ undone: false, ...notified(followeeId, 'FOLLOW', user, user) }),
    UserUnfollowed: ({ followeeId }, { user }) => ({ undone: true, ...notified(followeeId, 'FOLLOW', user, user) }),
    FollowerRemoved: ({ followerId }, { user }) => ({ undone: true, ...notified(user, 'FOLLOW', followerId, followerId) }),
    // A block ends the follows between the two. Those that were passed over while it lasted go with its end.
    UserBlocked: ({ blockedId }, { user }) => followsBetween(user, blockedId),
    UserUnblocked: ({ blockedId }, { user }) => followsBetween(user, blockedId),
    PostLiked: ({ postId, authorId }, { user }) => ({ undone: false, ...notified(authorId, 'LIKE', user, postId) }),
    PostUnliked: ({ postId, authorId }, { user }) => ({ undone: true, ...notified(authorId, 'LIKE', user, postId) }),
    PostReposted: ({ postId, authorId }, { user }) => ({ undone: false, ...notified(authorId, 'REPOST', user, postId) }),
    RepostUndone: ({ postId, authorId }, { user }) => ({ undone: true, ...notified(authorId, 'REPOST', user, postId) }),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ about: postId }) },
  onAccountDeletion: 'in-batches',
});

function followsBetween(one: UserId, other: UserId) {
  return [
    { undone: true, ...notified(one, 'FOLLOW', other, other) },
    { undone: true, ...notified(other, 'FOLLOW', one, one) },
  ];
}
