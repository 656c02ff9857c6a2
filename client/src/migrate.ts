import type { ClientContext } from './context.ts';
import { HeldAuthors } from './held-authors.ts';
import { fetchJson } from './http.ts';
import { migrationBytesMax, migrationLookaheadBytes, migrationRowsMax, migrationTimeoutMs } from './limits.ts';
import type { MigrationRow } from './migration-rows.ts';
import { withRetries } from './retry.ts';
import type { RetryOptions } from './types.ts';

export interface MigrationTotals {
  readonly created: number;
  /** The rows that changed or deleted something. Present only with `update`. */
  readonly updated?: number;
  /** The rows with which Starling agreed already. */
  readonly unchanged: number;
  readonly rejected: number;
}

export interface MigrateOptions<Row = MigrationRow> extends RetryOptions {
  /** Also changes and deletes what earlier rows created, unless it was changed in Starling. */
  readonly update?: boolean | undefined;
  /** Adds new posts as history, which does not enter home timelines or subscriptions. */
  readonly history?: boolean | undefined;
  /** Writes nothing, and rejects each row that is `missing` or `different`. */
  readonly compare?: boolean | undefined;
  /** Called for each row that Starling does not accept. The migration continues unless this throws. */
  readonly onRejected?: ((row: Row, reason: { readonly code: string; readonly message: string }) => unknown) | undefined;
  /** Called after each batch. */
  readonly onProgress?: ((totals: MigrationTotals) => void) | undefined;
  /** Aborting rejects with the signal's reason. Start again to continue. */
  readonly signal?: AbortSignal | undefined;
}

interface BatchResult extends Omit<MigrationTotals, 'rejected'> {
  readonly rejected: readonly { readonly line: number; readonly code: string; readonly message: string }[];
  readonly position: string | null;
}

type Rows = Iterable<MigrationRow> | AsyncIterable<MigrationRow>;

interface Entry {
  readonly row: MigrationRow;
  readonly line: string;
  readonly bytes: number;
  /** The line stands in for a row that has already been reported as rejected. */
  readonly isStandIn?: true;
}

/** Sends one batch at a time, so that the rows need not fit in memory. A batch is safe to retry. */
export async function migrate(context: ClientContext, rows: Rows, options: MigrateOptions = {}): Promise<MigrationTotals> {
  const url = new URL('migrate', context.url);
  for (const name of ['update', 'history', 'compare'] as const) if (options[name]) url.searchParams.set(name, 'true');
  let totals: MigrationTotals = { created: 0, ...(options.update && { updated: 0 }), unchanged: 0, rejected: 0 };
  const held = new HeldAuthors();
  async function reject(row: MigrationRow, code: string, message: string): Promise<void> {
    held.add(row, code);
    await options.onRejected?.(row, { code, message });
    totals = { ...totals, rejected: totals.rejected + 1 };
  }
  for await (const entries of toBatches(audiencesFirst(rows))) {
    const batch: Entry[] = [];
    for (const entry of entries) {
      const reason = held.explain(entry.row);
      if (entry.bytes > migrationBytesMax) {
        await reject(entry.row, 'row-invalid', `A row can have at most ${migrationBytesMax} bytes.`);
        batch.push(...standInFor(entry));
      } else if (reason === undefined) batch.push(entry);
      else await reject(entry.row, 'user-rejected', reason);
    }
    if (batch.length === 0) continue;
    const body = batch.map(({ line }) => line).join('');
    const { created, updated, unchanged, rejected, position } = await withRetries(
      context,
      { timeoutMs: migrationTimeoutMs, ...options },
      (headers, signal) =>
        fetchJson<BatchResult>(
          url.href,
          { method: 'POST', headers: { ...headers, 'content-type': 'application/jsonl' }, body, signal },
          'created',
        ),
    );
    if (position) context.position.advanceTo(position);
    for (const { line, code, message } of rejected) if (!batch[line - 1]!.isStandIn) await reject(batch[line - 1]!.row, code, message);
    totals = { ...totals, created: totals.created + created, unchanged: totals.unchanged + unchanged };
    if (updated) totals = { ...totals, updated: totals.updated! + updated };
    options.onProgress?.(totals);
  }
  return totals;
}

/** The server must learn that such a row was rejected, to hold back its posts in later migrations too. It rejects the unknown field. */
function standInFor(entry: Entry): Entry[] {
  if (!decidesAudience(entry.row)) return [];
  const line = `${JSON.stringify({ type: entry.row.type, id: String(entry.row.id), updatedAt: entry.row.updatedAt, tooLarge: true })}\n`;
  // A character takes up to three bytes.
  return 3 * line.length > migrationBytesMax ? [] : [{ ...entry, line, isStandIn: true }];
}

const decidesAudience = (row: MigrationRow) => row.type === 'user' || row.type === 'channel';

/** The rows of users and channels decide who can read posts, so they overtake the other rows. Those stay in order. */
async function* audiencesFirst(rows: Rows): AsyncGenerator<Entry> {
  const encoder = new TextEncoder();
  const lookaheadBytes = Array.isArray(rows) ? Infinity : migrationLookaheadBytes;
  const waiting = new Set<Entry>();
  let bytes = 0;
  for await (const row of rows) {
    const line = `${JSON.stringify(row, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value))}\n`;
    const entry = { row, line, bytes: encoder.encode(line).length };
    if (decidesAudience(row)) {
      yield entry;
      continue;
    }
    waiting.add(entry);
    bytes += entry.bytes;
    if (bytes < lookaheadBytes + migrationBytesMax) continue;
    for (const oldest of waiting) {
      if (bytes - oldest.bytes < lookaheadBytes) break;
      waiting.delete(oldest);
      bytes -= oldest.bytes;
      yield oldest;
    }
  }
  yield* waiting;
}

/** A row that is too large gets a batch of its own. */
async function* toBatches(entries: AsyncIterable<Entry>): AsyncGenerator<readonly Entry[]> {
  let batch: Entry[] = [];
  let bytes = 0;
  for await (const entry of entries) {
    if (batch.length === migrationRowsMax || bytes + entry.bytes > migrationBytesMax) {
      yield batch;
      [batch, bytes] = [[], 0];
    }
    batch.push(entry);
    bytes += entry.bytes;
  }
  yield batch;
}
