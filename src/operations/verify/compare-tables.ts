import { isDeepStrictEqual } from 'node:util';
import type { EventLog } from '../../events/event-log.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import type { Projection } from '../../projections/projection.ts';
import { digestTable } from '../../projections/replay/digest.ts';
import type { FaultKind, Findings } from './findings.ts';
import type { ThrottledOperation } from '../runtime/context.ts';

/** `live` and `rebuilt` accept the same SQL and are at the same commit. */
export interface Comparison extends ThrottledOperation {
  readonly log: EventLog;
  readonly live: Queryable;
  readonly rebuilt: Queryable;
  readonly findings: Findings;
}

/** Tables that have their own line in the report. All others count under `rows`. */
const kinds: readonly (readonly [FaultKind, readonly string[]])[] = [
  ['users', ['users']],
  ['follows', ['follows', 'follow_requests']],
  ['posts', ['posts']],
  ['reports', ['reports']],
  ['marks', ['likes', 'reaction_totals', 'reposts', 'bookmarks', 'hashtags', 'blocks', 'mutes']],
  ['statistics', ['runs', 'seconds', 'types']],
];

const rowsPerFetch = 1_000;

type Row = Readonly<Record<string, unknown>>;

/** Compares the digest of every table of a projection, and reads the rows only if the digests differ. */
export async function compareTables(comparison: Comparison, { name, schema, tables }: Projection): Promise<void> {
  const { live, rebuilt, findings, report } = comparison;
  for (const [index, { name: table }] of tables.entries()) {
    // Sequential, so that verify uses at most one core.
    const [found, expected] = [await digestTable(live, schema, table), await digestTable(rebuilt, schema, table)];
    const kind = kinds.find(([, names]) => names.includes(table))?.[0] ?? 'rows';
    if (!isDeepStrictEqual(found, expected)) await compareRows(comparison, `${schema}.${table}`, kind);
    findings.markChecked('read models', { [table === 'types' ? 'kinds of events in runs' : table]: found.rows });
    report({ phase: `comparing ${name}`, done: index + 1, total: tables.length, unit: 'tables' });
  }
}

/** Merge-joins both sides on the primary key. */
async function compareRows({ live, rebuilt, findings }: Comparison, table: string, kind: FaultKind): Promise<void> {
  const key = await readPrimaryKey(rebuilt, table);
  const found = (row: Row, message: string, as = kind) => findings.addFault(as, `${table} (${describeRow(row, key)}): ${message}`);
  const expected = streamSortedRows(rebuilt, table, key);
  let next = await expected.next();
  let previousId: string | undefined;
  for await (const { id, row } of streamSortedRows(live, table, key)) {
    for (; !next.done && next.value.id < id; next = await expected.next()) found(next.value.row, 'missing');
    if (next.done || next.value.id > id) found(row, id === previousId ? 'duplicated' : 'unexpected, the log has no such row');
    else {
      const correct = next.value.row;
      const differing = Object.keys(correct).filter((column) => !isDeepStrictEqual(row[column], correct[column]));
      const counts = differing.filter((column) => column.endsWith('_count'));
      for (const count of counts) found(correct, `${count} is ${String(row[count])}, but the log has ${String(correct[count])}`, 'counts');
      if (differing.length > counts.length) found(correct, `differs from the log in ${differing.join(', ')}`);
      next = await expected.next();
    }
    previousId = id;
  }
  for (; !next.done; next = await expected.next()) found(next.value.row, 'missing');
}

async function readPrimaryKey(db: Queryable, table: string): Promise<string[]> {
  const text = `select attname from pg_index join pg_attribute on attrelid = indexrelid where indrelid = '${table}'::regclass and indisprimary order by attnum`;
  return (await db.query<{ attname: string }>({ text })).map(({ attname }) => attname);
}

/** `id` is the hex-encoded key, which sorts the same in JavaScript and on every server. */
function streamSortedRows(db: Queryable, table: string, key: readonly string[]) {
  const id = `encode(convert_to(jsonb_build_array(${key.join()})::text, 'UTF8'), 'hex') collate "C"`;
  return streamRows<{ id: string; row: Row }>(db, `select ${id} as id, to_jsonb(whole) as row from ${table} whole order by 1`);
}

/** Streams a result through a cursor. Only one such result can be open on a connection at a time. */
export async function* streamRows<Found extends object>(db: Queryable, query: string): AsyncGenerator<Found, void> {
  await db.query({ text: `declare compared no scroll cursor for ${query}` });
  for (;;) {
    const rows = await db.query<Found>({ text: `fetch ${rowsPerFetch} from compared` });
    yield* rows;
    if (rows.length < rowsPerFetch) break;
  }
  await db.query({ text: 'close compared' });
}

/** Identifies a row in the report. Key columns that may contain user content, such as a hashtag, are masked. */
function describeRow(row: Row, key: readonly string[]): string {
  const isShown = (column: string) =>
    typeof row[column] === 'number' || ['handle', 'kind', 'type'].includes(column) || /^[\da-f]{8}-[\da-f-]{27}$/.test(String(row[column]));
  const columns = Object.hasOwn(row, 'handle') ? [...new Set(['handle', ...key])] : key;
  return columns.map((column) => `${column} ${isShown(column) ? String(row[column]) : '…'}`).join(', ');
}
