import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { addedRows, removedRows } from '../../model/declarations/loss-rule.ts';
import { inChannel, keepRestriction, switchedBy } from '../../model/declarations/undo-rule.ts';
import { keepShutOut } from '../blocks/recovery.ts';
import { withAddedField } from '../../../events/added-field.ts';

// These events are appended to the followee's stream. The follower's stream has `UserFollowed`, for both a follow and a follow request.

const keepLocked = keepRestriction('private account', switchedBy('AccountLocked', 'AccountUnlocked'));

export const followRequestEvents = {
  /** Makes the account private. Follows later in the log become requests, and existing followers remain. */
  AccountLocked: defineEvent('AccountLocked', {
    generation: 4,
    fields: {},
    affects: ['cache', 'timelines'],
    ifUndone: keepLocked,
    ifLost: { recreate: [addedRows('locks', 'user_id as owner', 'ended is null')] },
  }),
  /** Makes the account public and accepts all pending requests. */
  AccountUnlocked: defineEvent('AccountUnlocked', {
    generation: 4,
    fields: {},
    affects: ['cache', 'subscriptions'],
    ifUndone: keepLocked,
    ifLost: 'harmless',
  }),
  /** Has no effect unless a request is pending. */
  FollowerAccepted: withAddedField(
    4,
    defineEvent('FollowerAccepted', {
      version: 2,
      generation: 9,
      fields: {
        followerId: field.userId,
        /** A person has decided on a pending request, as opposed to a server or an import. */
        notifies: field.flag,
      },
      affects: ['cache', 'subscriptions'],
      // Only a channel checks that a request is pending, so only there does this show that a removed follower is back.
      ifUndone: inChannel(keepShutOut, 'harmless'),
      ifLost: {
        recreate: [
          // Otherwise a channel whose creation was lost would have a manager who is no member.
          `${addedRows('follows', 'followee as owner, follower as "followerId"')}
          except (select followee, follower from live.follows except select followee, follower from rebuilt.follow_requests)`,
        ],
      },
    }),
  ),
  /** Removes a follower or declines a request. */
  FollowerRemoved: withAddedField(
    4,
    defineEvent('FollowerRemoved', {
      version: 2,
      generation: 8,
      fields: {
        followerId: field.userId,
        /** The user only withdrew their own request to join a channel. */
        withdrawn: field.flag,
      },
      affects: ['cache', 'subscriptions'],
      ifUndone: keepShutOut,
      ifLost: {
        recreate: [
          removedRows('follows', 'followee as owner, follower as "followerId"'),
          // An invitation that was withdrawn, declined or used must not admit anyone.
          `${removedRows('channel_invitations', 'channel_id as owner, user_id as "followerId"')}
          except select followee, follower from live.follows`,
        ],
      },
    }),
  ),
};
