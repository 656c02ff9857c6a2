import { accept, type CommandDefinition } from '../../../actors/decider.ts';
import { privacyChoices, type PrivacyChoice } from './events.ts';

/** Omitted settings are unchanged. */
type ChangePrivacy = { readonly type: 'ChangePrivacy' } & { readonly [Choice in PrivacyChoice]?: boolean };

export function toChangePrivacyCommand(input: Readonly<Record<string, unknown>>): ChangePrivacy {
  const specified = privacyChoices.filter((choice) => typeof input[choice] === 'boolean');
  return { ...Object.fromEntries(specified.map((choice) => [choice, input[choice]])), type: 'ChangePrivacy' };
}

const changedSettings = (command: ChangePrivacy) =>
  privacyChoices.flatMap((choice) => (command[choice] === undefined ? [] : { choice, on: command[choice] }));

/** The actor does not track these settings, so it records an event even if nothing changes. */
const changePrivacy: CommandDefinition<ChangePrivacy, object, never> = {
  type: 'ChangePrivacy',
  rateLimit: 'own-counter',
  format: 8,
  parse: toChangePrivacyCommand,
  fingerprintFields: changedSettings,
  conflictKey: () => 'privacy',
  decide: (command) => accept(...changedSettings(command).map((chosen) => ({ type: 'PrivacyChosen', ...chosen }) as const)),
};

export const privacyCommands = { initial: {}, rejections: [], commands: [changePrivacy], handlers: {} } as const;
