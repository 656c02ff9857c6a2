import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import { hint } from '../../text/spelling-hint.ts';
import { duration } from '../terminal/progress.ts';
import type { ProjectionReplay } from '../../projections/replay/replay.ts';
import { existingSystem, systemSettings, type CommandContext } from '../command.ts';
import { projectionNames, replayOperation, rollbackOperation } from '../../operations/replay/operations.ts';
import { counted } from '../../text/counted.ts';

export const spec: CommandSpec = {
  name: 'replay',
  summary: 'Rebuild the read models from the event log, compare them with the live read models row by row, and swap them in.',
  positionals: [
    {
      name: 'PROJECTION',
      optional: true,
      description: `the projection to rebuild: ${projectionNames.join(', ')} (default: all); network includes search`,
    },
  ],
  options: {
    force: { description: 'swap the rebuilt tables in even if the live tables have other rows or cannot be read' },
    rollback: { description: 'switch back to the tables from before the last replay, and bring them up to date' },
  },
  ...systemSettings,
  settings: [...systemSettings.settings, 'extension'],
  notes: [
    'The live read models keep serving requests during the replay. If any rows differ, the command lists the affected tables, swaps nothing and exits with code 1.',
    'A running server replays the extension that it has loaded, and --extension is ignored. If only the rows of the extension differ, the other read models are still swapped.',
    'Without --force, the replay waits until the rows of deleted accounts have been removed.',
    'You do not need a replay after losing the database, because the next start rebuilds the read models, including the settings of users. A replay neither changes nor recovers the state tables, which contain data such as sessions and read markers (see docs/reference/data.md).',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const [projection] = args.positionals;
  if (projection !== undefined && !projectionNames.some((name) => name === projection)) {
    throw new UsageError(
      `unknown projection "${projection}" (available: ${projectionNames.join(', ')})${hint(projection, projectionNames)}`,
    );
  }
  if (args.switches.has('rollback') && args.switches.has('force')) throw new UsageError('--rollback and --force cannot be used together');
  const system = await existingSystem(args);
  const { terminal } = context;
  if (args.switches.has('rollback')) {
    const done = await context.doOperation(rollbackOperation, { projection }, system);
    terminal.print(`Rolled back: ${done.projections.join(', ')}.`);
    return 0;
  }
  const report = await context.doOperation(replayOperation, { projection, force: args.switches.has('force') }, system);
  const count = (value: number): string => Math.round(value).toLocaleString('en-US');
  terminal.print(
    `${counted(report.events, 'event')} in ${duration(report.seconds)}, ${count(report.events / Math.max(report.seconds, 0.001))} events/s`,
  );
  for (const each of report.projections) for (const line of describe(each, count)) terminal.print(line);
  const { recreated = [], precautions = [] } = report.kept ?? {};
  if (recreated.length > 0)
    terminal.print(`Recreated ${counted(recreated.length, 'lost event')} from the read models: ${[...new Set(recreated)].join(', ')}.`);
  if (precautions.length > 0)
    terminal.notice(
      `Warning: the lost commits may have restricted something that cannot be recreated, so these precautions were taken: ${precautions.join(', ')}. Ask your members and moderators to repeat their latest changes, and then change those settings back.`,
    );
  for (const schema of report.omittedSchemas)
    terminal.notice(`The extension tables in ${schema} were not replayed, because their module is not loaded.`);
  const swapped = report.projections.every((each) => each.swapped);
  if (!swapped && report.projections.some((each) => each.swapped))
    terminal.notice(
      `${terminal.red("The extension's tables were not swapped.")} Check that each "map" is unchanged and depends only on its argument. Use --force to swap anyway.`,
    );
  else if (!swapped) terminal.notice(`${terminal.red('Nothing was swapped.')} The live tables are unchanged. Use --force to swap anyway.`);
  return swapped ? 0 : 1;
}

function describe(result: ProjectionReplay, count: (value: number) => string): string[] {
  const outcome = {
    equal: 'the rows are equal',
    different: result.detail ?? 'ROWS DIFFER',
    built: 'built; there was nothing to compare with',
    'not-comparable': result.detail ?? 'not comparable',
  }[result.outcome];
  const { tables } = result;
  const rows = tables.reduce((sum, { rebuiltRows }) => sum + rebuiltRows, 0);
  const totals = tables.length > 0 ? [`  ${counted(rows, 'row')} in ${counted(tables.length, 'table')}`] : [];
  const differences = tables
    .filter(({ equal }) => !equal)
    .map(({ table, liveRows, rebuiltRows }) => `  DIFFERENT ${table}: ${counted(liveRows, 'row')} live, ${count(rebuiltRows)} rebuilt`);
  return [`${result.projection}: ${outcome}${result.swapped ? ', swapped' : ''}`, ...totals, ...differences];
}
