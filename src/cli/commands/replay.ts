import { describeState } from '../../network/state-tables.ts';
import { projectionNames } from '../../network/tables.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import { hint } from '../../text/spelling-hint.ts';
import type { CommandContext } from '../command.ts';
import { duration } from '../terminal/progress.ts';
import type { ProjectionReplay } from '../../projections/replay/replay.ts';
import { existingSystem, systemSettings } from '../command.ts';
import { replayJob, rollbackJob } from '../../operations/replay/jobs.ts';

export const spec: CommandSpec = {
  name: 'replay',
  summary: 'Build read models again from the log. They are compared with the live ones row by row, and then take their place.',
  positionals: [{ name: 'PROJECTION', optional: true, description: `${projectionNames.join(' or ')}; without it all of them` }],
  options: {
    force: { description: 'swap although rows differ' },
    rollback: { description: 'put the rows from before the last replay back, brought up to date' },
  },
  ...systemSettings,
  notes: [
    'The live read models serve on meanwhile. Where rows differ, every table is named, nothing is swapped and the exit code is 1.',
    'While the rows of a deleted account are being removed it waits, unless it is forced.',
    `You do not need a replay after losing the database: the next start rebuilds the read models. But only a backup restores the tables outside the log, which a replay never changes: ${describeState()}.`,
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const [projection] = given.positionals;
  if (projection !== undefined && !projectionNames.some((name) => name === projection)) {
    throw new UsageError(`there is no projection "${projection}"${hint(projection, projectionNames)}: ${projectionNames.join(', ')} are`);
  }
  if (given.switches.has('rollback') && given.switches.has('force')) throw new UsageError('--rollback and --force do not go together');
  const system = await existingSystem(given);
  const { terminal } = context;
  if (given.switches.has('rollback')) {
    const done = await context.doJob(rollbackJob, { projection }, system);
    terminal.print(`Rolled back: ${done.projections.join(', ')}.`);
    return 0;
  }
  const report = await context.doJob(replayJob, { projection, force: given.switches.has('force') }, system);
  const count = (value: number): string => Math.round(value).toLocaleString('en-US');
  terminal.print(
    `${count(report.events)} events in ${duration(report.seconds)}, ${count(report.events / Math.max(report.seconds, 0.001))} events/s`,
  );
  for (const each of report.projections) for (const line of describe(each, count)) terminal.print(line);
  const swapped = report.projections.every((each) => each.swapped);
  if (!swapped) terminal.say(`${terminal.red('Nothing was swapped.')} The live rows are as they were; --force swaps nevertheless.`);
  return swapped ? 0 : 1;
}

function describe(result: ProjectionReplay, count: (value: number) => string): string[] {
  const outcome = {
    equal: 'the rows are equal',
    different: 'ROWS DIFFER',
    built: 'built; there was nothing to compare with',
    'not-comparable': result.detail ?? 'not comparable',
  }[result.outcome];
  const tables = result.tables.map(
    ({ table, liveRows, rebuiltRows, equal }) =>
      `  ${equal ? 'equal    ' : 'DIFFERENT'} ${table}: ${count(liveRows)} rows live, ${count(rebuiltRows)} rebuilt`,
  );
  return [`${result.projection}: ${outcome}${result.swapped ? ', swapped' : ''}`, ...tables];
}
