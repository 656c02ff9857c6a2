import { publicEvent } from '../../model/declarations/public-event.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';
import { isChannelId } from '../../model/values/channel.ts';

export const followPublicEvents = [
  publicEvent({
    type: 'follow.created',
    from: 'UserFollowed',
    when: ({ followeeId }) => !isChannelId(followeeId),
    description:
      "The user followed someone. If the followee's account is private at this point (`user.privacy_changed`), the follow is only a request until `follower.accepted`, or until the account becomes public. It has no effect if either user blocks the other, or if the followee is deleted.",
    fields: {
      followeeId: ['string', 'The user who is followed.'],
      originalTime: ['string | undefined', 'When it happened in your product. Present only if you migrated it.'],
    },
    toData: ({ followeeId, originalTime }) => ({
      followeeId,
      originalTime: originalTime === undefined ? undefined : toIsoTime(originalTime),
    }),
  }),
  publicEvent({
    type: 'follow.deleted',
    from: 'UserUnfollowed',
    when: ({ followeeId }) => !isChannelId(followeeId),
    description: 'The user unfollowed someone, or withdrew a follow request. The follow may already have ended for another reason.',
    fields: { followeeId: ['string', 'The user who was followed.'] },
    toData: ({ followeeId }) => ({ followeeId }),
  }),
];
