import { defineEvent, type DomainEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { keepRestriction } from '../../model/declarations/undo-rule.ts';

const languageKey = () => 'default language';

const keepNarrower = keepRestriction('privacy setting', {
  types: ['DefaultVisibilityChosen'],
  per: 'whileLocked',
  strictness(event) {
    const steps = ['public', 'unlisted', 'followers'].indexOf(String(event?.['visibility']));
    // The default of a private account is the narrowest audience, and that of a public account the widest.
    return event === undefined ? 0 : steps - (event['whileLocked'] ? 2 : 0);
  },
});

export const postingDefaultEvents = {
  DefaultVisibilityChosen: defineEvent('DefaultVisibilityChosen', {
    generation: 5,
    fields: {
      visibility: field.oneOf(['followers', 'unlisted', 'public']),
      /** A private account has a separate default, so that making an account private overrides a wider choice from before. */
      whileLocked: field.boolean,
    },
    affects: [],
    ifUndone: keepNarrower,
    ifLost: 'precaution',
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
