import { stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { migrationSwitches } from '../../network/integration/migration/batch.ts';
import type { MigrationSummary } from '../../operations/migrate/migrate-file.ts';
import { migrateOperation } from '../../operations/migrate/operation.ts';
import { previewMigration } from '../../operations/migrate/preview.ts';
import { describeRejected } from '../../operations/migrate/read-rows.ts';
import { createSpill } from '../../operations/sort/spill.ts';
import { counted } from '../../text/counted.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import type { CommandContext } from '../command.ts';
import type { Config } from '../../config/config.ts';
import { systemClock } from '../../platform/clock.ts';

/** `starling import --rows`. It exits with 1 if a row was rejected or a comparison found a difference, so that a script notices. */
export async function importRows(given: Arguments, context: CommandContext, config: Config, isNewSystem: boolean): Promise<number> {
  const { rows: file, report, deletions } = given.text;
  const path = resolve(file!);
  const print = (lines: readonly string[]) => lines.forEach((line) => context.terminal.print(line));

  const isComparison = given.switches.has('compare');
  const other = isComparison && ['update', 'history', 'dry-run'].find((name) => given.switches.has(name));
  if (other) throw new UsageError(`--compare cannot be combined with --${other}`);
  if (deletions && report && resolve(deletions) === resolve(report)) throw new UsageError('--deletions and --report need different files');
  const mode = isComparison ? 'compare' : given.switches.has('update') ? 'update' : 'create';
  async function preview(checksReferences: boolean) {
    const spill = createSpill([tmpdir()]);
    const progress = createProgressDisplay(context.terminal, systemClock);
    try {
      return await previewMigration(
        path,
        { now: systemClock.now(), mode, checksReferences },
        { spill, signal: context.interrupts.signal, report: (step) => progress.show(step) },
      );
    } finally {
      progress.finish();
      spill.close();
    }
  }

  if (given.switches.has('dry-run')) {
    const { rows, problemCount, problems } = await preview(true);
    print([
      `Would import ${listCounts(rows)}.`,
      ...(problemCount > 0 ? [`Found ${counted(problemCount, 'possible problem')}:`, ...describeRejected(problems, problemCount)] : []),
      'Nothing was written. A dry run does not check what exists already.',
    ]);
    return 0;
  }

  if (await canReadTwice(path)) {
    const { problemCount, problems } = await preview(false);
    if (problemCount > 0) print([`The file has ${counted(problemCount, 'contradiction')}:`, ...describeRejected(problems, problemCount)]);
  }

  // Starting a node creates the data directory, which a comparison should not leave behind.
  async function beforeTemporaryNode(): Promise<void> {
    if (isNewSystem && isComparison && config.logEngine === 'lmdb')
      throw new UsageError(`${config.dataDirectory} has nothing to compare with: check --data`);
  }
  const switches = Object.fromEntries(migrationSwitches.map((name) => [name, given.switches.has(name)]));
  const args = { rows: path, report: report && resolve(report), deletions: deletions && resolve(deletions), ...switches };
  const summary = await context.doOperation(migrateOperation, args, { config, roles: ['actors', 'projections'], beforeTemporaryNode });
  const { rejected, rejectedCount } = summary;
  print([...(isComparison ? describeComparison(summary) : describeImport(summary)), ...describeRejected(rejected, rejectedCount)]);
  if (rejectedCount > rejected.length) {
    const counts = Object.entries(summary.countsByCode).map(([code, count]) => `${count.toLocaleString('en')} ${code}`);
    print([`By code: ${counts.join(', ')}.`, ...(report ? [] : ['To list them all, run the import again with --report FILE.'])]);
  }
  print([...describeUnchecked(summary), ...describeDeletions(summary, deletions)]);
  return rejectedCount > 0 ? 1 : 0;
}

/** A pipe cannot. Reading a missing file reports that. */
const canReadTwice = (path: string): Promise<boolean> =>
  stat(path).then(
    (file) => file.isFile() || file.isDirectory(),
    () => true,
  );

const list = (items: readonly string[]): string => (items.length > 1 ? `${items.slice(0, -1).join(', ')} and ${items.at(-1)}` : items[0]!);
const listCounts = (counts: Readonly<Record<string, number>>): string =>
  list(Object.entries(counts).map(([kind, count]) => counted(count, kind)));

function describeUnchecked({ uncheckedTypes = [] }: MigrationSummary): string[] {
  if (uncheckedTypes.length === 0) return [];
  return [`Did not check the ${list(uncheckedTypes.map((type) => `${type}s`))} that you migrated earlier, because the file has none.`];
}

function describeDeletions({ deletionCounts = {}, countsByCode }: MigrationSummary, file: string | undefined): string[] {
  const deletionCount = Object.values(deletionCounts).reduce((sum, count) => sum + count, 0);
  if (file === undefined) return deletionCount > 0 ? ['To get the rows that delete what only Starling has, add --deletions FILE.'] : [];
  const others = (countsByCode['extra'] ?? 0) - deletionCount;
  return [
    deletionCount > 0 &&
      `Wrote the deletion of ${listCounts(deletionCounts)} to ${file}. Check the file, and then import it with --update.`,
    others > 0 &&
      `${file} leaves out ${counted(others, 'difference')}: it deletes no user or channel that live rows depend on, and no post that only createPost has sent.`,
  ].filter((line) => line !== false);
}

function describeImport({ created, updated, unchanged, rejectedCount, elapsedMs }: MigrationSummary & { elapsedMs: number }): string[] {
  return [
    `Imported ${counted(created, 'row')} in ${(elapsedMs / 1_000).toFixed(1)} s.`,
    updated > 0 && `Applied ${counted(updated, 'change')} to what existed.`,
    unchanged > 0 && `Skipped ${counted(unchanged, 'row')} that needed no change, or belonged to something deleted.`,
    rejectedCount > 0 && `Rejected ${counted(rejectedCount, 'row')}:`,
  ].filter((line) => line !== false);
}

function describeComparison({ unchanged, rejectedCount }: MigrationSummary): string[] {
  const agreed = `Starling agrees with ${counted(unchanged, 'row')}.`;
  return [agreed, rejectedCount > 0 ? `Found ${counted(rejectedCount, 'difference')}:` : 'Found no differences.'];
}
