import { existingSystem, systemSettings } from '../command.ts';
import type { CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { unlockJob } from '../../operations/admin/sign-in.ts';

export const spec: CommandSpec = {
  name: 'unlock',
  summary: 'Let everybody log in again who is locked out by too many attempts.',
  ...systemSettings,
  notes: ['The locks also end by themselves, after 15 minutes.'],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const { anybody } = await context.doJob(unlockJob, {}, await existingSystem(given));
  context.terminal.print(anybody === false ? 'Nobody was locked out.' : 'Whoever was locked out can log in again.');
  return 0;
}
