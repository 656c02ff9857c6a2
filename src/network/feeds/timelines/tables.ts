import { readModelTable } from '../../model/declarations/table.ts';
import { ifFollowersOnly } from '../../content/narrowing/events.ts';

// These tables record removals, which the other tables do not retain. A client that resumes a subscription needs them to catch up.

/** An SQL expression on `entries`: the account in whose timeline the entry is. */
export const timelineOwner = 'coalesce(channel_id, owner_id)';

/** Every post and repost that has ever existed, except the reposts of deleted accounts and those that are history. Rows contain no text. */
export const entries = readModelTable({
  name: 'entries',
  columns: {
    post_id: 'uuid not null',
    // The author, or the user who reposted it.
    owner_id: 'uuid not null',
    reposted: 'boolean not null',
    channel_id: 'uuid',
    place: 'bigint not null',
    // The log position of the event that removed the entry.
    ended: 'bigint',
    is_migrated_repost: 'boolean',
  },
  // Finds a post's own entry, or one user's repost, without reading the other reposts.
  key: ['post_id', 'reposted', 'owner_id', 'place'],
  indexes: {
    entries_ended: `(${timelineOwner}, ended) where ended is not null`,
    entries_reposted_by: '(owner_id) where reposted',
    posts_ended: '(ended) where not reposted and ended is not null',
  },
  addedBy: {
    PostCreated: ({ postId, details }, { user }) => ({
      post_id: postId,
      owner_id: user,
      reposted: false,
      channel_id: details?.channel?.id ?? null,
      ended: null,
      is_migrated_repost: null,
    }),
    PostReposted: ({ postId, originalTime, history }, { user }) =>
      history
        ? []
        : {
            post_id: postId,
            owner_id: user,
            reposted: true,
            channel_id: null,
            ended: null,
            is_migrated_repost: originalTime !== undefined,
          },
  },
  removedBy: {
    PostDeleted: ({ postId }) => ({ post_id: postId }),
    RepostUndone: ({ postId }, { user }) => ({ post_id: postId, owner_id: user, reposted: true }),
    PostNarrowed: ifFollowersOnly((postId) => ({ post_id: postId, reposted: true })),
  },
  keepsRemovedIn: 'ended',
  appendedByReplay: true,
  onPostRemoval: { by: 'post_id', alsoWrittenBy: ['RepostUndone', 'PostNarrowed'] },
  onAccountDeletion: 'in-batches',
});

/**
 * The positions at which a user unfollowed, unblocked or unmuted someone, was unblocked, was accepted or removed as a follower, or changed
 * their filters or hidden reposts. The positions of new follows, blocks and mutes are in their own tables.
 */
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
    DomainUnblocked: (_, { user }) => ({ user_id: user }),
    FollowOptionChosen: ({ option }, { user }) => (option === 'hideReposts' ? { user_id: user } : []),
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
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** The positions at which an account's status changed. Such a change can affect every timeline. */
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

export const outsideChannels = '00000000-0000-0000-0000-000000000000';

const toRestorationRow = ({ channelId = outsideChannels }: { readonly channelId?: string }) => ({ channel_id: channelId });

/** The position at which a post was last restored or narrowed in each channel, and in none. That changes the middle of timelines. */
export const lastRestorations = readModelTable({
  name: 'last_restorations',
  columns: { channel_id: 'uuid not null', place: 'bigint not null' },
  key: ['channel_id'],
  indexes: { last_restorations_by_place: '(place)' },
  addedBy: { PostRestored: toRestorationRow, PostNarrowed: toRestorationRow },
  removedBy: { PostRestored: toRestorationRow, PostNarrowed: toRestorationRow },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});
