import { existingSystem, systemSettings, type CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { unlockOperation } from '../../operations/admin/login.ts';

export const spec: CommandSpec = {
  name: 'unlock',
  summary: 'Clear all lockouts caused by too many failed login attempts.',
  ...systemSettings,
  notes: ['Lockouts also expire automatically after 15 minutes.'],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const { anybody } = await context.doOperation(unlockOperation, {}, await existingSystem(args));
  context.terminal.print(anybody === false ? 'Nobody was locked out.' : 'Cleared all login lockouts.');
  return 0;
}
