import { existingSystem, systemSettings } from '../command.ts';
import type { CommandContext } from '../command.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { registrationJob } from '../../operations/admin/registration.ts';

export const spec: CommandSpec = {
  name: 'registration',
  summary: 'Say who may open an account, for all gateways: everybody, the invited, also those whom moderators approve, or nobody.',
  positionals: [{ name: 'STATE', description: 'open, invited, approval or close' }],
  ...systemSettings,
  notes: ['People who have an account can still log in. The mode is recorded in the event log, so it survives the loss of the database.'],
};

/** A running Starling of an older version knows only the argument `open`. */
const states = new Map([
  ['open', { request: { open: true }, description: 'Registration is open.' }],
  ['invited', { request: { way: 'INVITED' }, description: 'Registration needs an invitation: "starling invitation create" makes one.' }],
  [
    'approval',
    { request: { way: 'APPROVAL' }, description: 'Registration needs approval: moderators give it on the site, at /settings/joining.' },
  ],
  ['close', { request: { open: false }, description: 'Registration is closed.' }],
]);

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const [typed = ''] = given.positionals;
  const state = states.get(typed === 'closed' ? 'close' : typed);
  if (state === undefined) throw new UsageError(`registration takes open, invited, approval or close, not "${typed}"`);
  await context.doJob(registrationJob, state.request, await existingSystem(given));
  context.terminal.print(state.description);
  return 0;
}
