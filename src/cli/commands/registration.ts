import { existingSystem, systemSettings, type CommandContext } from '../command.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { registrationOperation } from '../../operations/admin/registration.ts';

export const spec: CommandSpec = {
  name: 'registration',
  summary: 'Set who can sign up. The registration mode applies to all gateways.',
  positionals: [
    {
      name: 'STATE',
      description:
        "open (anyone), invited (requires an invitation), approval (requires an invitation or a moderator's approval) or close (nobody)",
    },
  ],
  ...systemSettings,
  notes: [
    'Existing users can log in whatever the mode is. The mode is recorded in the event log, so it survives the loss of the database.',
  ],
};

const states = new Map([
  ['open', { way: 'OPEN', description: 'Registration is open, so anyone can join and read what members post publicly.' }],
  ['invited', { way: 'INVITED', description: 'Registration requires an invitation. Create one with "starling invitation create".' }],
  [
    'approval',
    {
      way: 'APPROVAL',
      description: 'Registration requires approval. Moderators review applications on the website, at /settings/joining.',
    },
  ],
  ['close', { way: 'CLOSED', description: 'Registration is closed.' }],
]);

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const [mode = ''] = args.positionals;
  const state = states.get(mode === 'closed' ? 'close' : mode);
  if (state === undefined) throw new UsageError(`unknown registration mode "${mode}": use open, invited, approval or close`);
  await context.doOperation(registrationOperation, { way: state.way }, await existingSystem(args));
  context.terminal.print(state.description);
  return 0;
}
