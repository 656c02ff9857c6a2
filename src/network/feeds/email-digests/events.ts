import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const digestEvents = {
  EmailDigestsChosen: defineEvent('EmailDigestsChosen', {
    generation: 5,
    fields: { enabled: field.boolean },
    affects: [],
    ifUndone: { warn: 'email digest change' },
    redaction: { placeholder: true },
  }),
};
