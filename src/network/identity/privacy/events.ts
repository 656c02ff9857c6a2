import { defineEvent, isId } from '../../../events/event-types.ts';

/** All are off by default. `strangersApart` filters notifications from strangers, `hidesReadMarks` turns off read receipts, and `localOnly` opts out of federation. */
export const privacyChoices = ['strangersApart', 'notSuggested', 'hidesReadMarks', 'localOnly'] as const;
export type PrivacyChoice = (typeof privacyChoices)[number];

export type PrivacyChosen = { readonly type: 'PrivacyChosen'; readonly choice: PrivacyChoice; readonly on: boolean };

export const privacyEvents = {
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
