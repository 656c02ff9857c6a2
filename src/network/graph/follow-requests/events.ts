import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

// These events are appended to the followee's stream. The follower's stream has `UserFollowed`, for both a follow and a follow request.

export const followRequestEvents = {
  /** Makes the account private. Follows later in the log become requests, and existing followers remain. */
  AccountLocked: defineEvent('AccountLocked', { generation: 4, fields: {}, affects: ['cache'], ifUndone: { warn: 'privacy change' } }),
  /** Makes the account public and accepts all pending requests. */
  AccountUnlocked: defineEvent('AccountUnlocked', { generation: 4, fields: {}, affects: ['cache', 'subscriptions'], ifUndone: 'harmless' }),
  /** Has no effect unless a request is pending. */
  FollowerAccepted: defineEvent('FollowerAccepted', {
    generation: 4,
    fields: { followerId: field.userId },
    affects: ['cache', 'subscriptions'],
    ifUndone: 'harmless',
  }),
  /** Removes a follower or declines a request. */
  FollowerRemoved: defineEvent('FollowerRemoved', {
    generation: 4,
    fields: { followerId: field.userId },
    affects: ['cache', 'subscriptions'],
    ifUndone: { warn: 'privacy change' },
  }),
};
