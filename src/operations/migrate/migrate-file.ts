import { limits } from '../../config/limits.ts';
import { migrateRows } from '../../network/integration/migration/migrate.ts';
import type { MigrationResult, Rejected } from '../../network/integration/migration/outcome.ts';
import { chooseRow, groupByIdentity } from '../../network/integration/migration/rows/duplicates.ts';
import { rowTypes, type MigrationRow, type RowType } from '../../network/integration/migration/rows/types.ts';
import type { Pass } from '../../network/integration/migration/batch.ts';
import { createSorter, type SortContext, type Sorter } from '../sort/sorter.ts';
import { ExtraRows } from './extra-rows.ts';
import { examplesMax, readRows } from './read-rows.ts';
import { RowGroups } from './row-groups.ts';
import { findUncheckedTypes } from './unchecked-types.ts';

export interface MigrationSummary extends MigrationResult {
  /** `rejected` has only the first few. */
  readonly rejectedCount: number;
  /** In a comparison, this counts the `extra` entries that can be deleted, by type. Bans are counted apart from other memberships. */
  readonly deletionCounts?: Readonly<Record<string, number>>;
  readonly uncheckedTypes?: readonly RowType[];
  readonly countsByCode: Readonly<Record<string, number>>;
}

interface MigrationContext extends SortContext {
  /** Receives all rejected rows, a few at a time. */
  onRejected?(rejected: readonly Rejected[]): Promise<void>;
  /** In a comparison, this receives the JSON Lines that delete the `extra` entries, a few at a time. */
  readonly writeDeletions?: ((lines: string) => Promise<void>) | undefined;
}

/** This many replies that lack their parent join each next batch, so that they follow it closely instead of ending up on top of timelines. */
const carriedMax = 250;

/**
 * A later row may give up the handle that a user's row wants. Such rows are tried again together, after the last user and before anything
 * that needs their accounts. This bounds their memory.
 */
const contestedMax = 100_000;

/**
 * Checks the whole file, and then applies its rows by type and date, whatever their order in the file. It sorts them on disk.
 * @throws {ImportFileError}, and the errors of `migrateRows`.
 */
export async function migrateFile(pass: Pass, path: string, context: MigrationContext): Promise<MigrationSummary> {
  const groups = new RowGroups(context);
  const extra = pass.mode === 'compare' ? new ExtraRows(context) : undefined;
  await readRows(path, { now: pass.services.clock.now(), mode: pass.mode }, context, (row) => {
    groups.add(row);
    extra?.add(row);
  });
  let queue = new RowQueue(pass, context);
  await groups.drain((group) => queue.add(group));
  const total = queue.size;
  const summary = {
    created: 0,
    updated: 0,
    unchanged: 0,
    rejected: [] as Rejected[],
    rejectedCount: 0,
    countsByCode: {} as Record<string, number>,
  };
  function report(): void {
    const done = summary.created + summary.updated + summary.unchanged + summary.rejectedCount;
    context.report({ phase: extra ? 'comparing' : 'importing', done, total, unit: 'rows' });
  }
  async function addRejected(rejected: readonly Rejected[]): Promise<void> {
    await context.onRejected?.(rejected);
    summary.rejected.push(...rejected.slice(0, examplesMax - summary.rejected.length));
    summary.rejectedCount += rejected.length;
    for (const { code } of rejected) summary.countsByCode[code] = (summary.countsByCode[code] ?? 0) + 1;
  }
  // A reply can be dated before its parent. Rows that lack a post are therefore tried again, for as long as that helps.
  for (let isLastRound = false; queue.size > 0;) {
    const [deferred, createdBefore] = [new RowQueue(pass, context), summary.created];
    let carried: MigrationRow[][] = [];
    let contested: MigrationRow[] = [];
    async function migrate(next: readonly MigrationRow[]): Promise<void> {
      report();
      const lastType = next.at(-1)?.type;
      const settlesHandles = lastType !== 'user' || contested.length >= contestedMax;
      const rows = [...(settlesHandles ? contested.splice(0) : []), ...carried.flat(), ...next];
      const result = await migrateRows(pass, rows);
      for (const name of ['created', 'updated', 'unchanged'] as const) summary[name] += result[name];
      const linesWith = (wanted: Rejected['code']) => new Set(result.rejected.flatMap(({ code, line }) => (code === wanted ? line : [])));
      const waits = isLastRound ? new Set() : linesWith('post-not-found');
      const contests = settlesHandles || pass.mode !== 'update' ? new Set() : linesWith('handle-taken');
      await addRejected(result.rejected.filter(({ line }) => !waits.has(line) && !contests.has(line)));
      contested = contested.concat(rows.filter(({ line }) => contests.has(line)));
      const waiting = groupByIdentity(rows.filter(({ line }) => waits.has(line)));
      carried = lastType === 'post' || lastType === 'repost' ? waiting.splice(-carriedMax) : [];
      for (const group of waiting) deferred.add(group);
    }
    await queue.drain(migrate);
    if (contested.length > 0) await migrate([]);
    for (const group of carried) deferred.add(group);
    [queue, isLastRound] = [deferred, summary.created === createdBefore];
  }
  report();
  if (extra === undefined) return summary;
  const deletionCounts: Record<string, number> = {};
  await extra.find(pass.services, async (findings) => {
    await addRejected(findings.map(({ rejected }) => rejected));
    const deletions = findings.flatMap(({ deletion }) => deletion ?? []);
    await context.writeDeletions?.(deletions.map((row) => `${JSON.stringify(row)}\n`).join(''));
    for (const kind of deletions.map(({ type, role }) => (role === 'BANNED' ? 'ban' : type)))
      deletionCounts[kind] = (deletionCounts[kind] ?? 0) + 1;
  });
  return { ...summary, deletionCounts, uncheckedTypes: await findUncheckedTypes(pass.services, extra.types, context.signal) };
}

/** Deleted posts come before all others, which share one rank with the reposts. */
const rankOf = ({ type, deleted }: MigrationRow): number => rowTypes.indexOf(type === 'post' && !deleted ? 'repost' : type);

/** Returns rows in batches, in the order in which they must be written. */
class RowQueue {
  size = 0;
  readonly #sorter: Sorter<readonly MigrationRow[]>;
  readonly #mode: Pass['mode'];
  readonly #signal: AbortSignal;

  constructor({ mode }: Pass, context: SortContext) {
    this.#mode = mode;
    this.#sorter = createSorter({ ...context, report: () => undefined });
    this.#signal = context.signal;
  }

  /** The rows about one thing share a batch, so that only one of them is written. */
  add(group: readonly MigrationRow[]): void {
    const row = chooseRow(group, this.#mode);
    const key = [rankOf(row), row.createdAt ?? 0, row.line].map((part) => String(part).padStart(14, '0'));
    this.#sorter.add(key.join(), 0, group);
    this.size += group.length;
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
      take(group) {
        batch.push(...group);
        for (const row of group) if (row.type === 'post') characters += row.text.length;
      },
      end: () => (batch.length >= limits.migrationRowsMax || characters >= limits.migrationBytesMax ? flush() : undefined),
    }));
    if (batch.length > 0) await flush();
  }
}
