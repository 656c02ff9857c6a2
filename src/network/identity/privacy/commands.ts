import { accept } from '../../../actors/decider.ts';
import type { CommandDefinition } from '../../../actors/decider.ts';
import { parseOperatorFlag } from '../../model/operator-flag.ts';
import type { OperatorFlag } from '../../model/operator-flag.ts';
import { isDefaultVisibility, privacyChoices } from './events.ts';
import type { PrivacyChoice, VisibilityChoice } from './events.ts';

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
  format: 6,
  parse: toChangePrivacyCommand,
  fingerprintFields: changedSettings,
  conflictKey: () => 'privacy',
  decide: (command) => accept(...changedSettings(command).map((chosen) => ({ type: 'PrivacyChosen', ...chosen }) as const)),
};

type ChooseDefaultVisibility = { readonly type: 'ChooseDefaultVisibility' } & VisibilityChoice & OperatorFlag;

const chooseDefaultVisibility: CommandDefinition<ChooseDefaultVisibility, object, never> = {
  type: 'ChooseDefaultVisibility',
  format: 7,
  parse(body) {
    const { visibility, whileLocked } = body;
    if (!isDefaultVisibility(visibility) || typeof whileLocked !== 'boolean') return undefined;
    return { type: 'ChooseDefaultVisibility', visibility, whileLocked, ...parseOperatorFlag(body) };
  },
  fingerprintFields: ({ visibility, whileLocked }) => [visibility, whileLocked],
  conflictKey: () => 'privacy',
  decide: ({ visibility, whileLocked }) => accept({ type: 'DefaultVisibilityChosen', visibility, whileLocked }),
};

export const privacyCommands = { initial: {}, rejections: [], commands: [changePrivacy, chooseDefaultVisibility], handlers: {} } as const;
