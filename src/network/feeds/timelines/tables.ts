import { readModelTable } from '../../model/table.ts';

// What clients that resume have missed besides new entries. The other tables forget what has ended.

/** Every entry that has ever stood in timelines: a post, or a repost. It has no text, and stays when it has ended. */
export const entries = readModelTable({
  name: 'entries',
  columns: {
    post_id: 'uuid not null',
    // Who posted or reposted it.
    owner_id: 'uuid not null',
    reposted: 'boolean not null',
    place: 'bigint not null',
    // The place of the event that ended it.
    ended: 'bigint',
  },
  key: ['post_id', 'place'],
  indexes: {
    entries_ended: '(owner_id, ended) where ended is not null',
    posts_ended: '(ended) where not reposted and ended is not null',
  },
  addedBy: {
    PostCreated: ({ postId }, { user }) => ({ post_id: postId, owner_id: user, reposted: false, ended: null }),
    PostReposted: ({ postId }, { user }) => ({ post_id: postId, owner_id: user, reposted: true, ended: null }),
  },
  removedBy: {
    PostDeleted: ({ postId }) => ({ post_id: postId }),
    RepostUndone: ({ postId }, { user }) => ({ post_id: postId, owner_id: user, reposted: true }),
  },
  keepsRemovedIn: 'ended',
  appendedByReplay: true,
  onAccountDeletion: 'in-batches',
});

/** Where a user has ended a follow, block or mute, was unblocked, accepted or removed, or has changed muted words. The beginnings stand in the tables of each. */
export const endedRelations = readModelTable({
  name: 'ended_relations',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['user_id', 'place'],
  addedBy: {
    UserUnfollowed: (_, { user }) => ({ user_id: user }),
    FollowerAccepted: ({ followerId }) => ({ user_id: followerId }),
    FollowerRemoved: ({ followerId }) => ({ user_id: followerId }),
    UserUnblocked: ({ blockedId }, { user }) => [{ user_id: user }, { user_id: blockedId }],
    TagUnfollowed: (_, { user }) => ({ user_id: user }),
    FilterSaved: (_, { user }) => ({ user_id: user }),
    FilterDeleted: (_, { user }) => ({ user_id: user }),
    FilterKeywordSaved: (_, { user }) => ({ user_id: user }),
    FilterKeywordRemoved: (_, { user }) => ({ user_id: user }),
    WordMuted: (_, { user }) => ({ user_id: user }),
    WordUnmuted: (_, { user }) => ({ user_id: user }),
    UserUnmuted: (_, { user }) => ({ user_id: user }),
  },
  appendedByReplay: true,
  onAccountDeletion: { keepBecause: 'it holds only log positions' },
});

/** Where accounts went, came back or were limited. Then what everybody sees may be another. */
export const accountChanges = readModelTable({
  name: 'account_changes',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['place'],
  addedBy: {
    AccountSuspended: (_, { user }) => ({ user_id: user }),
    AccountDeleted: (_, { user }) => ({ user_id: user }),
    AccountLimited: (_, { user }) => ({ user_id: user }),
    AccountUnlimited: (_, { user }) => ({ user_id: user }),
    AccountRestored: (_, { user }) => ({ user_id: user }),
  },
  appendedByReplay: true,
  onAccountDeletion: { keepBecause: 'resumed subscriptions must learn of the deletion' },
});
