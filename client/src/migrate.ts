import type { ClientContext } from './context.ts';
import { fetchJson } from './http.ts';
import { migrationBytesMax, migrationRowsMax, migrationTimeoutMs } from './limits.ts';
import { withRetries } from './retry.ts';
import type { RetryOptions } from './types.ts';

/** An id of your product. */
type Id = string | number | bigint;
/** A `Date`, or a time in ISO 8601 format. */
type Time = string | Date;
type Data = Record<string, unknown>;
type Optional<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | null | undefined };

export type MigrationRow =
  | ({ readonly type: 'user'; readonly id: Id } & Optional<{
      handle: string;
      name: string;
      bio: string;
      locked: boolean;
      data: Data;
      createdAt: Time;
    }>)
  | ({ readonly type: 'post'; readonly id: Id; readonly author: Id; readonly createdAt: Time } & Optional<{
      text: string;
      inReplyTo: Id;
      mentions: readonly Id[];
      visibility: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS';
      contentWarning: string;
      language: string;
      data: Data;
    }>)
  | ({ readonly type: 'follow'; readonly follower: Id; readonly followee: Id } & Optional<{ createdAt: Time }>)
  | ({ readonly type: 'like'; readonly user: Id; readonly post: Id } & Optional<{ createdAt: Time }>);

export interface MigrationTotals {
  readonly created: number;
  /** The rows that were migrated before. */
  readonly unchanged: number;
  readonly rejected: number;
}

export interface MigrateOptions extends RetryOptions {
  /** Called for each row that Starling does not accept. The migration continues unless this throws. */
  readonly onRejected?: ((row: MigrationRow, reason: { readonly code: string; readonly message: string }) => unknown) | undefined;
  /** Called after each batch. */
  readonly onProgress?: ((totals: MigrationTotals) => void) | undefined;
  /** Aborting rejects with the signal's reason. Start again to continue. */
  readonly signal?: AbortSignal | undefined;
}

interface BatchResult extends Omit<MigrationTotals, 'rejected'> {
  readonly rejected: readonly { readonly line: number; readonly code: string; readonly message: string }[];
  readonly position: string | null;
}

type Batch = { readonly row: MigrationRow; readonly line: string }[];

/** Sends one batch at a time, so that the rows stay in order and need not fit in memory. A batch is safe to retry. */
export async function migrate(
  context: ClientContext,
  rows: Iterable<MigrationRow> | AsyncIterable<MigrationRow>,
  options: MigrateOptions = {},
): Promise<MigrationTotals> {
  const url = new URL('migrate', context.url).href;
  let totals = { created: 0, unchanged: 0, rejected: 0 };
  async function onTooLarge(row: MigrationRow): Promise<void> {
    await options.onRejected?.(row, { code: 'row-invalid', message: `A row can have at most ${migrationBytesMax} bytes.` });
    totals = { ...totals, rejected: totals.rejected + 1 };
  }
  for await (const batch of toBatches(rows, onTooLarge)) {
    const body = batch.map(({ line }) => line).join('');
    const { created, unchanged, rejected, position } = await withRetries(
      context,
      { timeoutMs: migrationTimeoutMs, ...options },
      (headers, signal) =>
        fetchJson<BatchResult>(
          url,
          { method: 'POST', headers: { ...headers, 'content-type': 'application/jsonl' }, body, signal },
          'created',
        ),
    );
    if (position) context.position.advanceTo(position);
    for (const { line, code, message } of rejected) await options.onRejected?.(batch[line - 1]!.row, { code, message });
    totals = { created: totals.created + created, unchanged: totals.unchanged + unchanged, rejected: totals.rejected + rejected.length };
    options.onProgress?.(totals);
  }
  return totals;
}

async function* toBatches(
  rows: Iterable<MigrationRow> | AsyncIterable<MigrationRow>,
  onTooLarge: (row: MigrationRow) => Promise<void>,
): AsyncGenerator<Batch> {
  const encoder = new TextEncoder();
  let batch: Batch = [];
  let bytes = 0;
  for await (const row of rows) {
    const line = `${JSON.stringify(row, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value))}\n`;
    const { length } = encoder.encode(line);
    if (length > migrationBytesMax) {
      await onTooLarge(row);
      continue;
    }
    if (batch.length === migrationRowsMax || bytes + length > migrationBytesMax) {
      yield batch;
      [batch, bytes] = [[], 0];
    }
    batch.push({ row, line });
    bytes += length;
  }
  if (batch.length > 0) yield batch;
}
