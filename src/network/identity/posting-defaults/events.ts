import { defineEvent, isText, type DomainEvent } from '../../../events/event-types.ts';

const visibilities = ['followers', 'unlisted', 'public'] as const;
type DefaultVisibility = (typeof visibilities)[number];

const isDefaultVisibility = (value: unknown): value is DefaultVisibility => visibilities.includes(value as DefaultVisibility);

type DefaultVisibilityChosen = {
  readonly type: 'DefaultVisibilityChosen';
  readonly visibility: DefaultVisibility;
  /** A private account has a separate default, so that making an account private overrides a wider choice from before. */
  readonly whileLocked: boolean;
};
type DefaultSensitivityChosen = { readonly type: 'DefaultSensitivityChosen'; readonly sensitive: boolean };
/** An empty `language` removes the default. */
type DefaultLanguageChosen = { readonly type: 'DefaultLanguageChosen'; readonly language: string };

export type DefaultChosen = DefaultVisibilityChosen | DefaultSensitivityChosen | DefaultLanguageChosen;

const languageKey = () => 'default language';

export const postingDefaultEvents = {
  DefaultVisibilityChosen: defineEvent<DefaultVisibilityChosen, [DefaultVisibility, boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ visibility, whileLocked }) => [visibility, whileLocked],
    fits: ([visibility, whileLocked, ...rest]) => isDefaultVisibility(visibility) && typeof whileLocked === 'boolean' && rest.length === 0,
    fromFields: ([visibility, whileLocked]) => ({ type: 'DefaultVisibilityChosen', visibility, whileLocked }),
  }),

  DefaultSensitivityChosen: defineEvent<DefaultSensitivityChosen, [boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ sensitive }) => [sensitive],
    fits: (fields) => fields.length === 1 && typeof fields[0] === 'boolean',
    fromFields: ([sensitive]) => ({ type: 'DefaultSensitivityChosen', sensitive }),
  }),

  DefaultLanguageChosen: defineEvent<DefaultLanguageChosen, [string]>({
    version: 1,
    generation: 5,
    personal: ['language'],
    redaction: { ends: languageKey, rules: [{ fields: ['language'], until: languageKey }] },
    toFields: ({ language }) => [language],
    fits: (fields) => fields.length === 1 && isText(fields[0]),
    fromFields: ([language]) => ({ type: 'DefaultLanguageChosen', language }),
  }),
};

export const isDefaultChosen = (event: DomainEvent): event is DefaultChosen => event.type in postingDefaultEvents;
