import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { migrateOperation } from '../../operations/migrate/operation.ts';
import { previewMigration } from '../../operations/migrate/preview.ts';
import { describeRejected } from '../../operations/migrate/read-rows.ts';
import { createSpill } from '../../operations/sort/spill.ts';
import { counted } from '../../text/counted.ts';
import type { Arguments } from '../terminal/arguments.ts';
import type { CommandContext } from '../command.ts';
import type { Config } from '../../config/config.ts';
import { systemClock } from '../../platform/clock.ts';

/** `starling import --rows`. It exits with 1 if a row was rejected, so that a script notices. */
export async function importRows(given: Arguments, context: CommandContext, config: Config, isNewSystem: boolean): Promise<number> {
  const { rows: file, report } = given.text;
  const path = resolve(file!);
  const print = (lines: readonly string[]) => lines.forEach((line) => context.terminal.print(line));

  async function preview() {
    const spill = createSpill([tmpdir()]);
    const reading = { spill, signal: context.interrupts.signal, report: () => undefined };
    return previewMigration(path, systemClock.now(), reading).finally(() => spill.close());
  }

  if (given.switches.has('dry-run')) {
    const { rows, problemCount, problems } = await preview();
    print([
      `Would import ${counted(rows.user, 'user')}, ${counted(rows.follow, 'follow')}, ${counted(rows.post, 'post')} and ${counted(rows.like, 'like')}.`,
      ...(problemCount > 0 ? [`Found ${counted(problemCount, 'possible problem')}:`, ...describeRejected(problems, problemCount)] : []),
      'Nothing was written. A dry run does not check what exists already.',
    ]);
    return 0;
  }

  // Starting a node creates the data directory, which an import that cannot succeed should not leave behind.
  const beforeTemporaryNode = async () => void (isNewSystem && (await preview()));
  const args = { rows: path, report: report && resolve(report) };
  const summary = await context.doOperation(migrateOperation, args, { config, roles: ['actors', 'projections'], beforeTemporaryNode });
  const { created, unchanged, rejected, rejectedCount, elapsedMs } = summary;
  print([`Imported ${counted(created, 'row')} in ${(elapsedMs / 1_000).toFixed(1)} s.`]);
  if (unchanged > 0) print([`Skipped ${counted(unchanged, 'row')} that ${unchanged === 1 ? 'was' : 'were'} imported before.`]);
  if (rejectedCount > 0) print([`Rejected ${counted(rejectedCount, 'row')}:`, ...describeRejected(rejected, rejectedCount)]);
  if (rejectedCount > rejected.length && report === undefined) print(['To list them all, run the import again with --report FILE.']);
  return rejectedCount > 0 ? 1 : 0;
}
