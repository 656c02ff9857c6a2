import { emptyPublicEvent, publicEvent } from '../../model/public-event.ts';

export const followRequestPublicEvents = [
  emptyPublicEvent('user.locked', 'AccountLocked', 'The account became private. Its followers remain, and later follows are requests.'),
  emptyPublicEvent('user.unlocked', 'AccountUnlocked', 'The account became public. This also accepts all pending requests to follow it.'),
  publicEvent({
    type: 'follower.accepted',
    from: 'FollowerAccepted',
    description: 'The user accepted a follow request. It has no effect unless the request is pending.',
    fields: { followerId: ['string', 'The user who sent the request.'] },
    toData: ({ followerId }) => ({ followerId }),
  }),
  publicEvent({
    type: 'follower.removed',
    from: 'FollowerRemoved',
    description: 'The user removed a follower or declined a follow request, if there was one.',
    fields: { followerId: ['string', 'The user who followed, or sent the request.'] },
    toData: ({ followerId }) => ({ followerId }),
  }),
];
