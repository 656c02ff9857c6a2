import { accept } from '../../actors/decider.ts';
import type { CommandEntry } from '../../actors/decider.ts';
import { privacyChoices } from './events.ts';
import type { PrivacyChoice } from './events.ts';

/** What is left out stays as it is. */
type ChangePrivacy = { readonly type: 'ChangePrivacy' } & { readonly [Choice in PrivacyChoice]?: boolean };

export function changePrivacyOf(input: Readonly<Record<string, unknown>>): ChangePrivacy {
  const given = privacyChoices.filter((choice) => typeof input[choice] === 'boolean');
  return { ...Object.fromEntries(given.map((choice) => [choice, input[choice]])), type: 'ChangePrivacy' };
}

const chosenIn = (command: ChangePrivacy) =>
  privacyChoices.flatMap((choice) => (command[choice] === undefined ? [] : { choice, on: command[choice] }));

/** No decision depends on these choices, so one that changes nothing is recorded too. */
const changePrivacy: CommandEntry<ChangePrivacy, object, never> = {
  type: 'ChangePrivacy',
  format: 6,
  parse: changePrivacyOf,
  wish: chosenIn,
  topic: () => 'privacy',
  decide: (command) => accept(...chosenIn(command).map((chosen) => ({ type: 'PrivacyChosen', ...chosen }) as const)),
};

export const privacy = { initial: {}, rejections: [], commands: [changePrivacy], changes: {} } as const;
