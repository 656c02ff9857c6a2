import type { FileHandle } from 'node:fs/promises';
import type { Database, Session } from '../../projections/postgres/database.ts';

// What is kept beside the sessions and not in the log: trackers with what they kept, up to where notifications were read, and whether registration is open. A backup has these
// rows in the file of the sessions, each with the name of its table. A table that was never needed is not there.

/** In an order in which rows find what they refer to. `by`: a column that is unique. */
const tables = [
  // Only that registration is closed (`operator-locks.ts`): locks on log-ins end by themselves.
  { name: 'starling.log_in_attempts', by: 'key', where: `window_start = ${Number.MAX_SAFE_INTEGER}` },
  { name: 'starling.invitations', by: 'code' },
  { name: 'starling.applications', by: 'handle' },
  { name: 'starling.apps', by: 'id' },
  { name: 'starling.app_tokens', by: 'token_hash' },
  { name: 'starling.app_notes', by: 'user_id, kind, name' },
  { name: 'starling.addresses', by: 'user_id' },
  { name: 'starling.push_subscriptions', by: 'token_hash', where: `subscription ? 'app'` },
  { name: 'starling.push_keys', by: 'single' },
  { name: 'starling.read_marks', by: 'user_id' },
  { name: 'starling.conversation_marks', by: 'user_id, conversation' },
  { name: 'starling.standing_marks', by: 'user_id' },
  { name: 'trackers.sources', by: 'type, name' },
  { name: 'trackers.trackers', by: 'number' },
  { name: 'trackers.messages', by: 'number' },
] satisfies readonly { name: string; by: string; where?: string }[];

/** Its rows are saved after the log, by `saved-pictures.ts`. */
export const savedUploads = { name: 'starling.uploads' };

const rowsPerStatement = 2_000;
const beginning = '{"table": ';

/** Writes the rows of one moment; returns how many. */
export async function saveTables(session: Session, file: FileHandle): Promise<number> {
  let count = 0;
  for (const { name, by, where = 'true' } of tables) {
    const [found] = await session.query<{ exists: boolean }>({ text: 'select to_regclass($1) is not null as exists', values: [name] });
    if (!found?.exists) continue;
    for (let offset = 0; ; offset += rowsPerStatement) {
      const rows = await session.query<{ row: string }>({
        text: `select to_jsonb(t)::text as row from ${name} t where ${where} order by ${by} limit ${rowsPerStatement} offset ${offset}`,
      });
      if (rows.length > 0) await file.appendFile(rows.map(({ row }) => lineOf(name, row)).join(''));
      count += rows.length;
      if (rows.length < rowsPerStatement) break;
    }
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
  for (const { name } of [...tables, savedUploads]) {
    const rows = lines
      .filter((line) => line.startsWith(`${beginning}"${name}"`))
      .map((line) => line.slice(`${beginning}"${name}", "row": `.length, -1));
    if (rows.length === 0) continue;
    await database.query({
      text: `insert into ${name} overriding system value select * from jsonb_populate_recordset(null::${name}, $1::jsonb) on conflict do nothing`,
      values: [`[${rows.join(',')}]`],
    });
  }
}

/** The database numbers new rows behind those that are back, and nobody reads the sources yet. */
export async function finishTables(database: Database): Promise<void> {
  await database.query({ text: 'update trackers.sources set reader = null' });
  for (const name of ['trackers.trackers', 'trackers.messages'])
    await database.query({
      text: `select setval(pg_get_serial_sequence('${name}', 'number'), (select coalesce(max(number), 0) + 1 from ${name}), false)`,
    });
}
