import { withAddedField } from '../../../events/added-field.ts';
import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { keepRestriction } from '../../model/declarations/undo-rule.ts';

const keepUnsubscribed = keepRestriction('canceled email digest', {
  types: ['EmailDigestsChosen'],
  strictness: (event) => Number(!event?.['enabled']) + Number(!event?.['includesChannels']),
});

export const digestEvents = {
  EmailDigestsChosen: withAddedField(
    5,
    defineEvent('EmailDigestsChosen', {
      version: 2,
      generation: 7,
      fields: { enabled: field.boolean, includesChannels: field.flag },
      affects: [],
      ifUndone: keepUnsubscribed,
      ifLost: 'precaution',
      redaction: { placeholder: true },
    }),
  ),
};
