import { closeRegistration, openRegistration } from '../../gateway/sessions/operator-locks.ts';
import { existingSystem, systemSettings } from '../command.ts';
import type { CommandContext } from '../command.ts';
import { aSwitch, job, readSideOf } from '../control/job.ts';
import { UsageError } from '../terminal/arguments.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  name: 'registration',
  summary: 'Open or close registration, for all gateways. While it is closed, nobody can open a new account.',
  positionals: [{ name: 'STATE', says: 'open or close' }],
  ...systemSettings,
  notes: [
    'People who have an account can still log in. It is kept in PostgreSQL and in backups: with a new database, registration is open.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const [state] = given.positionals;
  if (state !== 'open' && state !== 'close') throw new UsageError(`registration can be told to open or to close, not "${state}"`);
  await context.doJob(registrationJob, { open: state === 'open' }, await existingSystem(given));
  context.terminal.print(state === 'open' ? 'Registration is open.' : 'Registration is closed.');
  return 0;
}

export const registrationJob = job('registration', { open: aSwitch }, async (node, { open }) => {
  await (open ? openRegistration : closeRegistration)(readSideOf(node).database);
  return {};
});
