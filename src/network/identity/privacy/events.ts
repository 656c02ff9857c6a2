import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { addedRows, removedRows } from '../../model/declarations/loss-rule.ts';
import { keepRestriction } from '../../model/declarations/undo-rule.ts';

/**
 * All are off by default. `strangersApart` filters notifications from strangers, `hidesReadMarks` turns off read receipts, `localOnly` opts out of
 * federation, and `indexable` lets other servers include public posts in their text search.
 */
export const privacyChoices = ['strangersApart', 'notSuggested', 'hidesReadMarks', 'localOnly', 'indexable'] as const;
export type PrivacyChoice = (typeof privacyChoices)[number];

const keepPrivate = keepRestriction('privacy setting', {
  types: ['PrivacyChosen'],
  per: 'choice',
  // `indexable` is the only choice that exposes a user.
  strictness: (event) => (event?.['on'] ? (event['choice'] === 'indexable' ? -1 : 1) : 0),
});

export const privacyEvents = {
  PrivacyChosen: defineEvent('PrivacyChosen', {
    version: 2,
    generation: 6,
    fields: { choice: field.nonEmptyText.as<PrivacyChoice>(), on: field.boolean },
    oldest: ({ choice }) => (choice === 'indexable' ? { version: 2, generation: 6 } : { version: 1, generation: 4 }),
    upcasters: { 1: (fields) => fields },
    affects: ['subscriptions'],
    ifUndone: keepPrivate,
    ifLost: {
      recreate: [
        addedRows('privacy', 'user_id as owner, choice, true as "on"'),
        removedRows('privacy', 'user_id as owner, choice, false as "on"'),
      ],
    },
    redaction: { placeholder: true },
  }),
};
