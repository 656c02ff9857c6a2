import { type FileHandle, rm } from 'node:fs/promises';
import type { DataDirectory } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { loadRows, readRows, saveTables } from './saved-tables.ts';

// Sessions are not in the event log, so a backup stores them in an NDJSON file. A restore leaves that file in the data directory, and the
// next start loads it into the database.

const sessionsPerStatementMax = 5_000;

export const savedSessionsName = 'sessions.ndjson';

/**
 * Writes a consistent snapshot of the sessions and the other state tables. Returns the row counts. Without `keepsPositions`, it omits the
 * tables that refer to positions in the log, which include the sessions.
 */
export async function saveSessions(
  database: Database,
  file: FileHandle,
  keepsPositions = true,
): Promise<{ sessions: number; others: number }> {
  return database.transaction({ isolation: 'repeatable read', readOnly: true, noTimeout: true }, async (db) => {
    if (!keepsPositions) return { sessions: 0, others: await saveTables(db, file, false) };
    let count = 0;
    let after = '\\x';
    for (;;) {
      const rows = await db.query<{ key: string; line: string }>({
        text: 'select token_hash::text as key, to_jsonb(s)::text as line from starling.sessions s where token_hash > $1::bytea order by token_hash limit $2',
        values: [after, sessionsPerStatementMax],
      });
      if (rows.length === 0) return { sessions: count, others: await saveTables(db, file, true) };
      // `write` would do a partial write without an error when the disk is nearly full.
      await file.appendFile(`${rows.map((row) => row.line).join('\n')}\n`);
      count += rows.length;
      after = rows.at(-1)!.key;
    }
  });
}

/** Loads the sessions file left by a restore, and then removes it. */
export async function loadSavedSessions(directory: DataDirectory, database: Database, logger: Logger): Promise<void> {
  const path = directory.inside(savedSessionsName);
  if (!(await exists(path))) return;
  await loadRows(database, readRows(path));
  await rm(path);
  logger.info({}, 'sessions restored from the backup');
}
