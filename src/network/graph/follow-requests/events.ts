import { defineEmptyEvent, defineIdEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

// These events are appended to the followee's stream. The follower's stream has `UserFollowed`, for both a follow and a follow request.

/** Makes the account private. Follows later in the log become requests, and existing followers remain. */
type AccountLocked = { readonly type: 'AccountLocked' };
/** Makes the account public and accepts all pending requests. */
type AccountUnlocked = { readonly type: 'AccountUnlocked' };
/** Has no effect unless a request is pending. */
type FollowerAccepted = { readonly type: 'FollowerAccepted'; readonly followerId: UserId };
/** Removes a follower or declines a request. */
type FollowerRemoved = { readonly type: 'FollowerRemoved'; readonly followerId: UserId };

export const followRequestEvents = {
  AccountLocked: defineEmptyEvent<AccountLocked>('AccountLocked', 4),
  AccountUnlocked: defineEmptyEvent<AccountUnlocked>('AccountUnlocked', 4),
  FollowerAccepted: defineIdEvent<FollowerAccepted>('FollowerAccepted', 'followerId', 4),
  FollowerRemoved: defineIdEvent<FollowerRemoved>('FollowerRemoved', 'followerId', 4),
};
