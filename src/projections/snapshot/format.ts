import { createHash } from 'node:crypto';
import { readFile, readdir, rm, rmdir, writeFile } from 'node:fs/promises';
import { join, parse } from 'node:path';
import type { EventLog } from '../../events/event-log.ts';
import { unpackPosition } from '../../events/position.ts';
import type { Queryable } from '../postgres/database.ts';
import { tableSql, type ProjectionName, type SchemaName, type TableSql } from '../projection.ts';

// A snapshot contains the rows of one read model at one checkpoint, in two files:
//   NAME.json   a `SnapshotHeader`
//   NAME.copy   the tables, one after another, in the binary format of PostgreSQL's COPY
//
// Neither contains SQL. The tables are always created from the declarations of the version that loads the snapshot.

/** The folder of the snapshots in a backup, and in a restored data directory until they have been loaded. */
export const snapshotFolder = 'read-models';

export interface SnapshotHeader {
  readonly logId: string;
  readonly schema: SchemaName;
  readonly version: number;
  /** The checkpoint. */
  readonly place: string;
  /** Identifies the commit at the checkpoint, so that a log with a different history is detected. */
  readonly lastCommit: string;
  readonly tables: readonly SavedTable[];
}

export interface SavedTable {
  readonly name: string;
  /** The result of `hashDefinition`. */
  readonly definition: string;
  readonly bytes: number;
  readonly sha256: string;
}

export const headerFile = (name: ProjectionName): string => `${name}.json`;
export const rowsFile = (name: ProjectionName): string => `${name}.copy`;

export function writeHeader(folder: string, name: ProjectionName, header: SnapshotHeader): Promise<void> {
  return writeFile(join(folder, headerFile(name)), `${JSON.stringify(header, null, 2)}\n`, { mode: 0o600 });
}

/** @throws if the header is damaged, or the snapshot was not built from this log. */
export async function readHeader(folder: string, name: ProjectionName, log: EventLog): Promise<SnapshotHeader> {
  const header = await readHeaderOfLog(folder, name, log.id);
  if (header.lastCommit !== (await identifyCommit(log, header.place))) throw new Error('the event log has a different history');
  return header;
}

/** Like `readHeader`, for a damaged log, which may have lost the commit at the checkpoint. */
export async function readHeaderOfLog(folder: string, name: ProjectionName, logId: string): Promise<SnapshotHeader> {
  const header = await readFile(join(folder, headerFile(name)), 'utf8')
    .then((text) => JSON.parse(text) as SnapshotHeader | null)
    .catch(() => null);
  if (typeof header?.place !== 'string' || !/^\d{1,18}$/.test(header.place) || !Array.isArray(header.tables))
    throw new Error(`${headerFile(name)} cannot be read`);
  if (header.logId !== logId) throw new Error('it belongs to a different event log');
  return header;
}

export class CheckpointNotInLog extends Error {}

/** @throws {CheckpointNotInLog} if no commit of the log ends at `place`. */
export async function identifyCommit(log: EventLog, place: string): Promise<string> {
  const position = unpackPosition(log.id, place);
  const commit = await log.commitAt(position);
  if (commit?.events.length !== position.index + 1) throw new CheckpointNotInLog('its checkpoint is not in the event log');
  return `${commit.stream} ${commit.firstVersion} ${commit.time}`;
}

/** Covers the actual columns as well as the declaration, because a table may have been altered, or declared without a new version. */
export async function hashDefinition(db: Queryable, schema: SchemaName, table: TableSql): Promise<string> {
  const columns = await db.query({
    text: `select attname, format_type(atttypid, atttypmod) from pg_attribute
      where attrelid = $1::regclass and attnum > 0 and not attisdropped order by attnum`,
    values: [`${schema}.${table.name}`],
  });
  return createHash('sha256').update(tableSql(table)).update(JSON.stringify(columns)).digest('hex');
}

export async function listSnapshots(folder: string): Promise<ProjectionName[]> {
  const files = await readdir(folder).catch(() => []);
  return [...new Set(files.map((file) => parse(file).name))];
}

/** Also removes the folder once it is empty. */
export async function removeSnapshot(folder: string, name: ProjectionName): Promise<void> {
  for (const file of [rowsFile(name), headerFile(name)]) await rm(join(folder, file), { force: true });
  await rmdir(folder).catch(() => undefined);
}
