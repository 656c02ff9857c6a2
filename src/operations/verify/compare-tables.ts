import { isDeepStrictEqual } from 'node:util';
import type { EventLog } from '../../events/event-log.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { Projection } from '../../projections/projection.ts';
import { digestTable } from '../../projections/replay/digest.ts';
import type { FaultKind, Findings } from './findings.ts';
import type { ThrottledJob } from './log-walk.ts';

/** `live` and `rebuilt` take the same SQL, and stand at the same commit. */
export interface Comparing extends ThrottledJob {
  readonly log: EventLog;
  readonly live: Session;
  readonly rebuilt: Session;
  readonly findings: Findings;
}

/** Tables whose faults have a line of their own in the report. Any other counts under `rows`. */
const kinds: readonly (readonly [FaultKind, readonly string[]])[] = [
  ['users', ['users']],
  ['follows', ['follows', 'follow_requests']],
  ['posts', ['posts']],
  ['reports', ['reports']],
  ['marks', ['likes', 'reposts', 'bookmarks', 'hashtags', 'blocks', 'mutes']],
  ['statistics', ['runs', 'seconds', 'types']],
];

const rowsPerFetch = 1_000;

type Row = Readonly<Record<string, unknown>>;

/** Compares every table of a projection by its digest. Only where that differs are the rows read. */
export async function compareTables(comparing: Comparing, { name, schema, tables }: Projection): Promise<void> {
  const { live, rebuilt, findings, report } = comparing;
  for (const [index, { name: table }] of tables.entries()) {
    // One after the other: verify takes one core at the most.
    const [found, expected] = [await digestTable(live, schema, table), await digestTable(rebuilt, schema, table)];
    const kind = kinds.find(([, names]) => names.includes(table))?.[0] ?? 'rows';
    if (!isDeepStrictEqual(found, expected)) await compareRows(comparing, `${schema}.${table}`, kind);
    findings.looked('read models', { [table === 'types' ? 'kinds of events in runs' : table]: found.rows });
    report({ phase: `comparing ${name}`, done: index + 1, total: tables.length, unit: 'tables' });
  }
}

/** Merges the rows of both sides by their keys. */
async function compareRows({ live, rebuilt, findings }: Comparing, table: string, kind: FaultKind): Promise<void> {
  const key = await keyOf(rebuilt, table);
  const found = (row: Row, what: string, as = kind) => findings.found(as, `${table} (${nameOf(row, key)}): ${what}`);
  const expected = rowsOf(rebuilt, table, key);
  let next = await expected.next();
  let before: string | undefined;
  for await (const { id, row } of rowsOf(live, table, key)) {
    for (; !next.done && next.value.id < id; next = await expected.next()) found(next.value.row, 'missing');
    if (next.done || next.value.id > id) found(row, id === before ? 'twice' : 'too many, the log has no such row');
    else {
      const right = next.value.row;
      const wrong = Object.keys(right).filter((column) => !isDeepStrictEqual(row[column], right[column]));
      const counts = wrong.filter((column) => column.endsWith('_count'));
      for (const count of counts) found(right, `${count} is ${String(row[count])}, and the log has ${String(right[count])}`, 'counts');
      if (wrong.length > counts.length) found(right, `the log has another ${wrong.join(', ')}`);
      next = await expected.next();
    }
    before = id;
  }
  for (; !next.done; next = await expected.next()) found(next.value.row, 'missing');
}

async function keyOf(session: Session, table: string): Promise<string[]> {
  const text = `select attname from pg_index join pg_attribute on attrelid = indexrelid where indrelid = '${table}'::regclass and indisprimary order by attnum`;
  return (await session.query<{ attname: string }>({ text })).map(({ attname }) => attname);
}

/** `id`: the key in hexadecimal digits, which every server and JavaScript sort alike. */
function rowsOf(session: Session, table: string, key: readonly string[]) {
  const id = `encode(convert_to(jsonb_build_array(${key.join()})::text, 'UTF8'), 'hex') collate "C"`;
  return eachRow<{ id: string; row: Row }>(session, `select ${id} as id, to_jsonb(whole) as row from ${table} whole order by 1`);
}

/** For results of any size. A session reads one at a time, to its end. */
export async function* eachRow<Found extends object>(session: Session, query: string): AsyncGenerator<Found, void> {
  await session.query({ text: `declare compared no scroll cursor for ${query}` });
  for (;;) {
    const rows = await session.query<Found>({ text: `fetch ${rowsPerFetch} from compared` });
    yield* rows;
    if (rows.length < rowsPerFetch) break;
  }
  await session.query({ text: 'close compared' });
}

/** A key may hold what users wrote, such as a hashtag. That stays out of the report. */
function nameOf(row: Row, key: readonly string[]): string {
  const isShown = (column: string) =>
    typeof row[column] === 'number' || ['handle', 'kind', 'type'].includes(column) || /^[\da-f]{8}-[\da-f-]{27}$/.test(String(row[column]));
  const columns = Object.hasOwn(row, 'handle') ? [...new Set(['handle', ...key])] : key;
  return columns.map((column) => `${column} ${isShown(column) ? String(row[column]) : '…'}`).join(', ');
}
