import { publicEvent } from '../../model/declarations/public-event.ts';

export const blockPublicEvents = [
  publicEvent({
    type: 'block.created',
    from: 'UserBlocked',
    description:
      'The user blocked someone. This also deletes the follows and follow requests between the two, in both directions. It has no effect if the other user is deleted.',
    fields: { blockedId: ['string', 'The user who is blocked.'] },
    toData: ({ blockedId }) => ({ blockedId }),
  }),
  publicEvent({
    type: 'block.deleted',
    from: 'UserUnblocked',
    description: 'The user unblocked someone. Earlier follows are not restored.',
    fields: { blockedId: ['string', 'The user who was blocked.'] },
    toData: ({ blockedId }) => ({ blockedId }),
  }),
];
