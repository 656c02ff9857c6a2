import type { ReportId } from '../../../network/reports/events.ts';
import type { CommandContext } from '../../command.ts';
import type { Arguments, CommandSpec } from '../../terminal/arguments.ts';
import { jsonDocument } from '../../terminal/users-text.ts';
import { askNode, common, jsonOption } from './ask-node.ts';

export const spec: CommandSpec = {
  ...common,
  name: 'report close',
  summary: 'Close a report that needs nothing more. Closing it again changes nothing.',
  positionals: [{ name: 'ID', says: 'of the report, as "starling report list" shows it' }],
  options: jsonOption,
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const request = { job: 'close-report', arguments: { id: given.positionals[0] } } as const;
  const result = await askNode<{ id: ReportId; changed: boolean }>(given, request, context);
  const { terminal } = context;
  if (given.switches.has('json')) terminal.print(jsonDocument(result));
  else terminal.print(result.changed ? 'The report is closed.' : 'The report was closed before.');
  return 0;
}
