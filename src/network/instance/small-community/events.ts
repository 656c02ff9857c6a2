import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { keepStricter } from '../../model/declarations/undo-rule.ts';

export const smallCommunityEvents = {
  SmallCommunitySet: defineEvent('SmallCommunitySet', {
    generation: 6,
    fields: { on: field.boolean },
    affects: [],
    // A recovery must not let members invite again after an operator has stopped that.
    ifUndone: keepStricter('the end of the small-community mode', (event) => (event?.['on'] ? 0 : 1)),
    ifLost: 'precaution',
  }),
};
