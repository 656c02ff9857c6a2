import { defineEvent } from '../../../events/event-types.ts';

type EmailDigestsChosen = { readonly type: 'EmailDigestsChosen'; readonly enabled: boolean };

export const digestEvents = {
  EmailDigestsChosen: defineEvent<EmailDigestsChosen, [boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ enabled }) => [enabled],
    fits: (fields) => fields.length === 1 && typeof fields[0] === 'boolean',
    fromFields: ([enabled]) => ({ type: 'EmailDigestsChosen', enabled }),
  }),
};
