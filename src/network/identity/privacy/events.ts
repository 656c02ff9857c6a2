import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

/** All are off by default. `strangersApart` filters notifications from strangers, `hidesReadMarks` turns off read receipts, and `localOnly` opts out of federation. */
export const privacyChoices = ['strangersApart', 'notSuggested', 'hidesReadMarks', 'localOnly'] as const;
export type PrivacyChoice = (typeof privacyChoices)[number];

export const privacyEvents = {
  PrivacyChosen: defineEvent('PrivacyChosen', {
    generation: 4,
    fields: { choice: field.nonEmptyText.as<PrivacyChoice>(), on: field.boolean },
    affects: [],
    ifUndone: { warn: 'privacy change' },
    redaction: { placeholder: true },
  }),
};
