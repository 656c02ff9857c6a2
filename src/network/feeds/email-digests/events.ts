import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { keepRestriction } from '../../model/declarations/undo-rule.ts';

const keepUnsubscribed = keepRestriction('canceled email digest', {
  types: ['EmailDigestsChosen'],
  strictness: (event) => Number(!event?.['enabled']),
});

export const digestEvents = {
  EmailDigestsChosen: defineEvent('EmailDigestsChosen', {
    generation: 5,
    fields: { enabled: field.boolean },
    affects: [],
    ifUndone: keepUnsubscribed,
    redaction: { placeholder: true },
  }),
};
