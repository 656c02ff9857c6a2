import { emptyPublicEvent, publicEvent } from '../../model/declarations/public-event.ts';

export const handlePublicEvents = [
  publicEvent({
    type: 'user.renamed',
    from: 'HandleChanged',
    description: "The user's handle changed. Another user may have had it before, so identify users by `userId`.",
    // The first handle of an account with a generated key is part of `user.created`.
    when: ({ formerId }) => formerId !== undefined,
    fields: {
      handle: ['string', 'The new handle. Empty if it has been forgotten since.'],
      formerHandle: ['string', 'The handle until now. Empty if it has been forgotten.'],
    },
    toData: ({ handle, former = '' }) => ({ handle, formerHandle: former }),
  }),
  emptyPublicEvent(
    'user.handle_forgotten',
    'HandleForgotten',
    "One of the user's former handles must no longer be connected with them. The event does not say which, so delete all former handles and display names that you have stored for this user. Earlier events no longer contain it.",
  ),
];
