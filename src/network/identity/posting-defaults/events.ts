import { defineEvent, type DomainEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

const languageKey = () => 'default language';

export const postingDefaultEvents = {
  DefaultVisibilityChosen: defineEvent('DefaultVisibilityChosen', {
    generation: 5,
    fields: {
      visibility: field.oneOf(['followers', 'unlisted', 'public']),
      /** A private account has a separate default, so that making an account private overrides a wider choice from before. */
      whileLocked: field.boolean,
    },
    affects: [],
    ifUndone: { warn: 'privacy change' },
    redaction: { placeholder: true },
  }),

  DefaultSensitivityChosen: defineEvent('DefaultSensitivityChosen', {
    generation: 5,
    fields: { sensitive: field.boolean },
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),

  /** An empty `language` removes the default. */
  DefaultLanguageChosen: defineEvent('DefaultLanguageChosen', {
    generation: 5,
    fields: { language: field.text.personal() },
    affects: [],
    ifUndone: 'harmless',
    redaction: {
      ends: languageKey,
      rules: [{ fields: ['language'], until: languageKey, repair: { noneBecause: 'an erased language means that there is none' } }],
    },
  }),
};

export type DefaultChosen = EventOf<typeof postingDefaultEvents>;

export const isDefaultChosen = (event: DomainEvent): event is DefaultChosen => event.type in postingDefaultEvents;
