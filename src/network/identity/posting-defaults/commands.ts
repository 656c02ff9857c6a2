import { accept, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import type { OperatorFlag } from '../../model/values/operator-flag.ts';
import type { DefaultChosen } from './events.ts';
import { onDefaultChosen, parseSetting, toEvent, toSetting, type Setting } from './setting.ts';

interface PostingDefaultsState {
  /** The defaults that have an event, which an unrecorded row must not overwrite. */
  chosenDefaults: Partial<Record<Setting['name'], true>> | null;
}

type ChoosePostingDefault = { readonly type: 'ChoosePostingDefault' } & Setting;
type MigratePostingDefault = { readonly type: 'MigratePostingDefault' } & Setting & Required<OperatorFlag>;

const choosePostingDefault: CommandDefinition<ChoosePostingDefault, PostingDefaultsState, never> = {
  type: 'ChoosePostingDefault',
  format: 7,
  parse(body) {
    const setting = parseSetting(body);
    return setting && { type: 'ChoosePostingDefault', ...setting };
  },
  fingerprintFields: ({ name, value }) => [name, value],
  conflictKey: () => 'posting defaults',
  decide: (command) => accept(toEvent(command)),
};

const migratePostingDefault: CommandDefinition<MigratePostingDefault, PostingDefaultsState, never> = {
  type: 'MigratePostingDefault',
  rateLimit: 'unlimited',
  format: 7,
  parse(body) {
    const setting = parseSetting(body);
    return setting && { type: 'MigratePostingDefault', ...setting, byOperator: true };
  },
  fingerprintFields: ({ name }) => [name],
  conflictKey: () => 'posting defaults',
  decide: (command, state) => (state.chosenDefaults?.[command.name] ? accept() : accept(toEvent(command))),
};

const handlers: EventHandlers<PostingDefaultsState> = onDefaultChosen((state: PostingDefaultsState, event: DefaultChosen) => {
  (state.chosenDefaults ??= {})[toSetting(event).name] = true;
});

export const postingDefaultCommands = {
  initial: { chosenDefaults: null } as PostingDefaultsState,
  rejections: [],
  commands: [choosePostingDefault, migratePostingDefault],
  handlers,
} as const;
