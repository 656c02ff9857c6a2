import { limits } from '../../config/limits.ts';
import { migrateRows } from '../../network/integration/migration/migrate.ts';
import { addOutcomes, type MigrationResult, type Rejected } from '../../network/integration/migration/outcome.ts';
import { rowTypes, type MigrationRow } from '../../network/integration/migration/rows.ts';
import type { LegacyRowServices } from '../../network/integration/migration/send.ts';
import { createSorter, type SortContext, type Sorter } from '../sort/sorter.ts';
import { examplesMax, readRows } from './read-rows.ts';

export interface MigrationSummary extends MigrationResult {
  /** `rejected` has only the first few. */
  readonly rejectedCount: number;
}

interface MigrationContext extends SortContext {
  /** Receives all rejected rows, a few at a time. */
  onRejected?(rejected: readonly Rejected[]): Promise<void>;
}

/**
 * Checks the whole file, and then writes its rows by type and date, whatever their order in the file. It sorts them on disk.
 * @throws {ImportFileError}, and the errors of `migrateRows`.
 */
export async function migrateFile(services: LegacyRowServices, path: string, context: MigrationContext): Promise<MigrationSummary> {
  let queue = new RowQueue(context);
  await readRows(path, services.clock.now(), context, (row) => queue.add(row));
  const total = queue.size;
  let summary: MigrationSummary = { created: 0, unchanged: 0, rejected: [], rejectedCount: 0 };
  const report = () =>
    context.report({ phase: 'importing', done: summary.created + summary.unchanged + summary.rejectedCount, total, unit: 'rows' });
  // A reply can be dated before its parent. Rows that lack a post are therefore tried again, for as long as that helps.
  for (let isLastPass = false; queue.size > 0;) {
    const [deferred, createdBefore] = [new RowQueue(context), summary.created];
    await queue.drain(async (rows) => {
      report();
      const { rejected, ...counts } = addOutcomes({ ...summary, rejected: [] }, await migrateRows(services, rows));
      const waits = new Set(rejected.flatMap(({ code, line }) => (code === 'post-not-found' && !isLastPass ? line : [])));
      for (const row of rows) if (waits.has(row.line)) deferred.add(row);
      const final = rejected.filter(({ line }) => !waits.has(line));
      await context.onRejected?.(final);
      summary = {
        ...counts,
        rejected: [...summary.rejected, ...final].slice(0, examplesMax),
        rejectedCount: summary.rejectedCount + final.length,
      };
    });
    [queue, isLastPass] = [deferred, summary.created === createdBefore];
  }
  report();
  return summary;
}

/** Returns rows in batches, in the order in which they must be written. */
class RowQueue {
  size = 0;
  readonly #sorter: Sorter<MigrationRow>;
  readonly #signal: AbortSignal;

  constructor(context: SortContext) {
    this.#sorter = createSorter({ ...context, report: () => undefined });
    this.#signal = context.signal;
  }

  add(row: MigrationRow): void {
    const key = [rowTypes.indexOf(row.type), row.createdAt ?? 0, row.line].map((part) => String(part).padStart(14, '0'));
    this.#sorter.add(key.join(), 0, row);
    this.size += 1;
  }

  async drain(write: (rows: readonly MigrationRow[]) => Promise<void>): Promise<void> {
    const batch: MigrationRow[] = [];
    let characters = 0;
    const flush = async (): Promise<void> => {
      this.#signal.throwIfAborted();
      characters = 0;
      await write(batch.splice(0));
    };
    await this.#sorter.drain('sorting', () => ({
      take(row) {
        batch.push(row);
        if (row.type === 'post') characters += row.text.length;
      },
      end: () => (batch.length >= limits.migrationRowsMax || characters >= limits.migrationBytesMax ? flush() : undefined),
    }));
    if (batch.length > 0) await flush();
  }
}
