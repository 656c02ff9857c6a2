import { createReadStream } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { pauseSweeper } from '../../network/instance/media/uploads.ts';
import { markStateRestored } from '../../network/state-loss.ts';
import { sessionsState, stateTables } from '../../network/state-tables.ts';
import { uploadsState } from '../../network/instance/media/feature.ts';
import type { Queryable } from '../../projections/postgres/database.ts';

// Backups and log copies store the state tables in a file, with one row and its table name per line. A line without a table name is a
// session.

export interface SavedRow {
  readonly table: string;
  /** The row stays JSON text, because parsing it would round large integers. */
  readonly json: string;
}

const rowsPerStatement = 2_000;

/** Writes the rows that belong in a backup, and returns their number. */
export async function saveTables(db: Queryable, file: FileHandle, keepsPositions: boolean): Promise<number> {
  let count = 0;
  // Sessions are saved before these tables, and uploads after the log.
  for (const { name, backup, dependsOnPositions } of stateTables.filter((table) => table !== sessionsState && table !== uploadsState))
    if (backup !== 'none' && (keepsPositions || !dependsOnPositions))
      count += await saveTable(db, file, name, backup === 'all' ? 'true' : backup.where);
  return count;
}

/** Must run in a transaction. Returns the row count, which is 0 if this version of the database lacks the table. */
export async function saveTable(db: Queryable, file: FileHandle, name: string, where = 'true'): Promise<number> {
  const [found] = await db.query<{ exists: boolean }>({ text: 'select to_regclass($1) is not null as exists', values: [name] });
  if (!found?.exists) return 0;
  await db.query({ text: `declare saved no scroll cursor for select to_jsonb(t)::text as row from ${name} t where ${where}` });
  let count = 0;
  for (;;) {
    const rows = await db.query<{ row: string }>({ text: `fetch ${rowsPerStatement} from saved` });
    if (rows.length === 0) break;
    await file.appendFile(rows.map(({ row }) => formatRow(name, row)).join(''));
    count += rows.length;
  }
  await db.query({ text: 'close saved' });
  return count;
}

/** `row` is JSON text. */
export function formatRow(table: string, row: string): string {
  return `{"table": "${table}", "row": ${row}}\n`;
}

export async function* readRows(path: string): AsyncIterable<SavedRow> {
  // Not `readline`, which also splits at U+2028 and U+2029, which JSON does not escape.
  let rest = '';
  for await (const chunk of createReadStream(path, 'utf8')) {
    const lines = (rest + (chunk as string)).split('\n');
    rest = lines.pop()!;
    yield* lines.map(parseRow);
  }
  if (rest !== '') yield parseRow(rest);
}

/** For a log that has been given other positions. */
export async function* omitPositions(rows: AsyncIterable<SavedRow>): AsyncIterable<SavedRow> {
  const invalid = new Set(stateTables.flatMap(({ name, dependsOnPositions }) => (dependsOnPositions ? name : [])));
  for await (const row of rows) if (!invalid.has(row.table)) yield row;
}

function parseRow(line: string): SavedRow {
  const [, table = sessionsState.name, json = line] = /^\{"table": "([\w.]+)", "row": (.*)\}$/s.exec(line) ?? [];
  return { table, json };
}

/** Inserts saved rows, unless they exist, and prepares the tables for use. Ignores tables that this version no longer has. */
export async function loadRows(db: Queryable, rows: AsyncIterable<SavedRow>): Promise<void> {
  const batch: string[] = [];
  let current = '';
  for await (const { table, json } of rows) {
    if (table !== current || batch.length === rowsPerStatement) await insertRows(db, current, batch.splice(0));
    current = table;
    if (stateTables.some(({ name }) => name === table)) batch.push(json);
  }
  await insertRows(db, current, batch);
  await advanceIdentities(db);
  await db.query({ text: 'update trackers.sources set reader = null' });
  await pauseSweeper(db);
  await markStateRestored(db);
}

/** Takes JSON objects with the same keys. Columns that were added since the rows were saved get their defaults. */
async function insertRows(db: Queryable, table: string, rows: readonly string[]): Promise<void> {
  if (rows.length === 0) return;
  const columns = await db.query<{ name: string; isRequiredJson: boolean }>({
    text: `select quote_ident(attname) as name, attnotnull and atttypid in ('json'::regtype, 'jsonb'::regtype) as "isRequiredJson"
      from pg_attribute where attrelid = $1::regclass and attnum > 0 and attgenerated = '' and $2::jsonb ? attname`,
    values: [table, rows[0]],
  });
  // PostgreSQL reads a saved JSON null as SQL NULL, which a NOT NULL column would reject.
  const values = columns.map(({ name, isRequiredJson }) => (isRequiredJson ? `coalesce(${name}, 'null')` : name));
  await db.query({
    text: `insert into ${table} (${columns.map(({ name }) => name).join(', ')}) overriding system value
      select ${values.join(', ')} from jsonb_populate_recordset(null::${table}, $1::jsonb) on conflict do nothing`,
    values: [`[${rows.join(',')}]`],
  });
}

async function advanceIdentities(db: Queryable): Promise<void> {
  const identities = await db.query<{ name: string; column: string }>({
    text: `select name, attname as column from unnest($1::text[]) as name join pg_attribute on attrelid = to_regclass(name) where attidentity <> ''`,
    values: [stateTables.map(({ name }) => name)],
  });
  for (const { name, column } of identities)
    await db.query({
      text: `select setval(pg_get_serial_sequence('${name}', '${column}'), (select coalesce(max(${column}), 0) + 1 from ${name}), false)`,
    });
}
