import { createWriteStream } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { DataDirectory } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { stateTables } from '../../network/state-tables.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { formatRow, loadRows, readRows, type SavedRow } from '../backup/saved-tables.ts';

/** `log copy` leaves the state tables in this file of the target directory. The first start loads them into whichever database it uses. */
export const copiedTablesName = 'copied-tables.ndjson';

/** Replaces the file of an earlier run atomically. */
export async function writeCopiedTables(directory: string, rows: AsyncIterable<SavedRow>): Promise<void> {
  const path = join(directory, copiedTablesName);
  const draft = `${path}.new`;
  const lines = Readable.from(rows).map(({ table, json }: SavedRow) => formatRow(table, json));
  await pipeline(lines, createWriteStream(draft, { mode: 0o600 }));
  await syncPath(draft);
  await rename(draft, path);
  await syncPath(directory);
}

/**
 * `isExternal` means that the database comes from DATABASE_URL. If the operator reuses the source's database, its rows are newer than the
 * file and are left alone.
 */
export async function loadCopiedTables(directory: DataDirectory, database: Database, isExternal: boolean): Promise<void> {
  const path = directory.inside(copiedTablesName);
  if (!(await exists(path))) return;
  const isReused = isExternal && (await database.query({ text: 'select from starling.checkpoints where place is not null' })).length > 0;
  if (!isReused) await replaceTables(database, readRows(path));
  await rm(path);
  // If a power cut brought the file back, the next start would replace newer rows.
  await syncPath(directory.path);
}

/** Replaces rather than merges, so that a session or invitation that was revoked since an earlier run stays revoked. */
export function replaceTables(database: Database, rows: AsyncIterable<SavedRow>): Promise<void> {
  return database.transaction({ noTimeout: true }, async (db) => {
    await db.query({ text: `truncate ${stateTables.map(({ name }) => name).join(', ')}` });
    await loadRows(db, rows);
  });
}
