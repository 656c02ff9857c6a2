import { defineEvent, isId } from '../../../events/event-types.ts';

/** All are off by default. `strangersApart` filters notifications from strangers, and `hidesReadMarks` turns off read receipts. */
export const privacyChoices = ['strangersApart', 'notSuggested', 'hidesReadMarks'] as const;
export type PrivacyChoice = (typeof privacyChoices)[number];

export type PrivacyChosen = { readonly type: 'PrivacyChosen'; readonly choice: PrivacyChoice; readonly on: boolean };

/** From the narrowest audience to the widest. */
export const visibilitiesByReach = ['followers', 'unlisted', 'public'] as const;
export type DefaultVisibility = (typeof visibilitiesByReach)[number];

export const isDefaultVisibility = (value: unknown): value is DefaultVisibility => visibilitiesByReach.includes(value as DefaultVisibility);

export interface VisibilityChoice {
  readonly visibility: DefaultVisibility;
  /** A private account has a separate default, so that making an account private overrides a wider choice from before. */
  readonly whileLocked: boolean;
}

export type DefaultVisibilityChosen = { readonly type: 'DefaultVisibilityChosen' } & VisibilityChoice;

export const privacyEvents = {
  DefaultVisibilityChosen: defineEvent<DefaultVisibilityChosen, [DefaultVisibility, boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ visibility, whileLocked }) => [visibility, whileLocked],
    fits: ([visibility, whileLocked, ...rest]) => isDefaultVisibility(visibility) && typeof whileLocked === 'boolean' && rest.length === 0,
    fromFields: ([visibility, whileLocked]) => ({ type: 'DefaultVisibilityChosen', visibility, whileLocked }),
  }),

  PrivacyChosen: defineEvent<PrivacyChosen, [PrivacyChoice, boolean]>({
    version: 1,
    generation: 4,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ choice, on }) => [choice, on],
    fits: ([choice, on, ...rest]) => isId(choice) && typeof on === 'boolean' && rest.length === 0,
    fromFields: ([choice, on]) => ({ type: 'PrivacyChosen', choice, on }),
  }),
};
