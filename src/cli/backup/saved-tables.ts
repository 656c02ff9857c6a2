import type { FileHandle } from 'node:fs/promises';
import { sessionsState, stateTables, uploadsState } from '../../network/state-tables.ts';
import type { Database, Session } from '../../projections/postgres/database.ts';

// A backup has the rows of the state tables in the same file as the sessions, each with the name of its table.

const rowsPerStatement = 2_000;
const beginning = '{"table": ';

/** Writes the rows of one moment; returns how many. */
export async function saveTables(session: Session, file: FileHandle): Promise<number> {
  let count = 0;
  // Sessions are saved before these tables, and uploads after the log.
  for (const { name, backup } of stateTables.filter((table) => table !== sessionsState && table !== uploadsState)) {
    if (backup === 'none') continue;
    const [found] = await session.query<{ exists: boolean }>({ text: 'select to_regclass($1) is not null as exists', values: [name] });
    if (!found?.exists) continue;
    const where = backup === 'all' ? 'true' : backup.where;
    await session.query({ text: `declare saved no scroll cursor for select to_jsonb(t)::text as row from ${name} t where ${where}` });
    for (;;) {
      const rows = await session.query<{ row: string }>({ text: `fetch ${rowsPerStatement} from saved` });
      if (rows.length === 0) break;
      await file.appendFile(rows.map(({ row }) => lineOf(name, row)).join(''));
      count += rows.length;
    }
    await session.query({ text: 'close saved' });
  }
  return count;
}

/** `row`: as JSON. */
export function lineOf(table: string, row: string): string {
  return `${beginning}"${table}", "row": ${row}}\n`;
}

export function isOfTable(line: string): boolean {
  return line.startsWith(beginning);
}

/** Puts rows back, given in the order in which they were saved. */
export async function loadTables(database: Database, lines: readonly string[]): Promise<void> {
  for (const { name } of stateTables) {
    const rows = lines
      .filter((line) => line.startsWith(`${beginning}"${name}"`))
      .map((line) => line.slice(`${beginning}"${name}", "row": `.length, -1));
    if (rows.length > 0) await insertRows(database, name, rows);
  }
}

/** Inserts rows given as JSON objects with the same keys. Columns that were added since the rows were saved get their defaults. */
export async function insertRows(session: Session, table: string, rows: readonly string[]): Promise<void> {
  const [shared] = await session.query<{ columns: string }>({
    text: `select string_agg(quote_ident(attname), ', ') as columns from pg_attribute
      where attrelid = $1::regclass and attnum > 0 and attgenerated = '' and $2::jsonb ? attname`,
    values: [table, rows[0]],
  });
  const { columns } = shared!;
  await session.query({
    text: `insert into ${table} (${columns}) overriding system value
      select ${columns} from jsonb_populate_recordset(null::${table}, $1::jsonb) on conflict do nothing`,
    values: [`[${rows.join(',')}]`],
  });
}

/** Releases the tracker sources, and advances the identity columns past the restored rows. */
export async function finishTables(database: Database): Promise<void> {
  await database.query({ text: 'update trackers.sources set reader = null' });
  const identities = await database.query<{ name: string; column: string }>({
    text: `select name, attname as column from unnest($1::text[]) as name join pg_attribute on attrelid = to_regclass(name) where attidentity <> ''`,
    values: [stateTables.map(({ name }) => name)],
  });
  for (const { name, column } of identities)
    await database.query({
      text: `select setval(pg_get_serial_sequence('${name}', '${column}'), (select coalesce(max(${column}), 0) + 1 from ${name}), false)`,
    });
}
