import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';
import { keepStricter } from '../../model/declarations/undo-rule.ts';

/** Holds nothing but changes of the required extension, so its last event is the current requirement. */
export const extensionStream = 'extension' as StreamName;

const keepRequirement = keepStricter('the required extension', (event) => Number(Boolean(event?.['name'])));

export const extensionEvents = {
  /** `name` is the extension whose rule every post must pass, or null for none. */
  RequiredExtensionChanged: defineEvent('RequiredExtensionChanged', {
    generation: 5,
    fields: { name: field.nonEmptyText.orNull() },
    affects: ['cache'],
    ifUndone: keepRequirement,
    ifLost: 'precaution',
  }),
};
