import { publicEvent } from '../../model/declarations/public-event.ts';

export const followRequestPublicEvents = [
  ...(['AccountLocked', 'AccountUnlocked'] as const).map((from) =>
    publicEvent({
      type: 'user.privacy_changed',
      from,
      description:
        'The account became private or public. Its followers remain. Becoming public also accepts all pending requests to follow it.',
      fields: {
        locked: [
          'boolean',
          'True if the account is private, as in `User.locked`. New follows are then requests. Always true for a remote user, whose server has to accept each follow.',
        ],
      },
      toData: ({ type }) => ({ locked: type === 'AccountLocked' }),
    }),
  ),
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
