import { accept, type CommandDefinition } from '../../../actors/decider.ts';
import { parseOperatorFlag, type OperatorFlag } from '../../model/operator-flag.ts';

type ChooseEmailDigests = { readonly type: 'ChooseEmailDigests'; readonly enabled: boolean } & OperatorFlag;

/** The actor does not track the setting, so it records an event even if nothing changes. */
const chooseEmailDigests: CommandDefinition<ChooseEmailDigests, object, never> = {
  type: 'ChooseEmailDigests',
  format: 7,
  parse: (body) =>
    typeof body['enabled'] === 'boolean' ? { type: 'ChooseEmailDigests', enabled: body['enabled'], ...parseOperatorFlag(body) } : undefined,
  fingerprintFields: ({ enabled }) => [enabled],
  conflictKey: () => 'email digests',
  decide: ({ enabled }) => accept({ type: 'EmailDigestsChosen', enabled }),
};

export const digestCommands = { initial: {}, rejections: [], commands: [chooseEmailDigests], handlers: {} } as const;
