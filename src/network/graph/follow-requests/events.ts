import { bareEvent, eventAbout } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

// All stand in the stream of who is followed. `UserFollowed` stays the wish of the follower.

/** Follows after it in the log are requests. Those before it stay. */
type AccountLocked = { readonly type: 'AccountLocked' };
/** Accepts all who wait. */
type AccountUnlocked = { readonly type: 'AccountUnlocked' };
/** Does nothing unless a request waits. */
type FollowerAccepted = { readonly type: 'FollowerAccepted'; readonly followerId: UserId };
/** Ends a follow or a request. */
type FollowerRemoved = { readonly type: 'FollowerRemoved'; readonly followerId: UserId };

export const followRequestEvents = {
  AccountLocked: bareEvent<AccountLocked>('AccountLocked', 4),
  AccountUnlocked: bareEvent<AccountUnlocked>('AccountUnlocked', 4),
  FollowerAccepted: eventAbout<FollowerAccepted>('FollowerAccepted', 'followerId', 4),
  FollowerRemoved: eventAbout<FollowerRemoved>('FollowerRemoved', 'followerId', 4),
};
