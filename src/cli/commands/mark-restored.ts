import { markRestoredOperation } from '../../operations/backup/mark-restored.ts';
import { existingSystem, systemSettings, type CommandContext } from '../command.ts';
import { restoreWarnings } from '../output/recovery-summary.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  ...systemSettings,
  name: 'mark-restored',
  summary: 'Prepare a system that you restored with other tools, such as pg_restore or a disk snapshot, for its first start.',
  notes: [
    'Run it before you start any node. "starling restore" and "starling recover" do not need it. It also lets a site whose database is lost continue with an empty one at another address.',
    'It discards queued email, notifications and activities, and links that work once. Overdue scheduled posts wait for their authors, new posts never get the URLs of lost ones, and no unused image is deleted for a week.',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  await context.doOperation(markRestoredOperation, {}, await existingSystem(args, { logLevel: 'warn' }));
  context.terminal.print('Recorded that the system was restored. You can start it now.');
  for (const warning of restoreWarnings('the backup')) context.terminal.notice(warning);
  return 0;
}
