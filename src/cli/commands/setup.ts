import { setupLinkOperation } from '../../operations/admin/setup.ts';
import { adminOperationTarget, jsonOption, printResult, systemSettings, type CommandContext } from '../command.ts';
import { describeSetupLink } from '../output/setup.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  ...systemSettings,
  settings: [...systemSettings.settings, 'publicUrl'],
  name: 'setup',
  summary: 'Print a one-time link that makes a new or existing account an operator, and leads through the site settings.',
  options: jsonOption,
  notes: ['Earlier setup links stop working. Existing operators keep their role.'],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const target = await adminOperationTarget(args);
  const link = await context.doOperation(setupLinkOperation, { publicUrl: target.config.publicUrl }, target);
  for (const line of describeSetupLink(target.config)) context.terminal.notice(line);
  return printResult(args, context, link, link.url);
}
