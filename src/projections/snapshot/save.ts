import { createHash } from 'node:crypto';
import { mkdir, open, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { LogCorrupt, type EventLog } from '../../events/event-log.ts';
import type { PauseIfDue } from '../../platform/throttle.ts';
import type { Database, Queryable } from '../postgres/database.ts';
import type { Projection, SchemaName, TableSql } from '../projection.ts';
import { postponeSwaps } from '../replay/swap.ts';
import { findCheckpoint } from '../runner/checkpoints.ts';
import { CheckpointNotInLog, hashDefinition, identifyCommit, rowsFile, writeHeader, type SavedTable } from './format.ts';

/** What a snapshot needs to know about a projection. It contains no code, so it can be sent to another process. */
export type ReadModelDefinition = Pick<Projection, 'name' | 'schema' | 'version' | 'tables'>;

export interface SavePorts {
  readonly database: Database;
  readonly log: EventLog;
  readonly signal: AbortSignal;
  readonly pauseIfDue?: PauseIfDue;
}

/** Saves a read model while its projection keeps running. Returns false if it has not been built yet. */
export async function saveSnapshot(folder: string, projection: ReadModelDefinition, ports: SavePorts): Promise<boolean> {
  const { name, schema, version } = projection;
  const { database, log } = ports;
  const outcome = await database.transaction({ isolation: 'repeatable read', readOnly: true, noTimeout: true }, async (db) => {
    const checkpoint = await findCheckpoint(db, schema);
    if (checkpoint?.place == null || checkpoint.version !== version) return 'empty';
    const { place } = checkpoint;
    await db.query({ text: 'set local idle_in_transaction_session_timeout = 0' });
    await postponeSwaps(db);
    await db.query({ text: `lock table ${projection.tables.map((table) => `${schema}.${table.name}`).join(', ')} in access share mode` });
    if (await wasSwapped(db, schema)) return 'swapped';

    // If the log has lost that commit, no node loads the snapshot, but it tells a repair what was lost.
    const lastCommit = await identifyCommit(log, place).catch((error: unknown) =>
      error instanceof LogCorrupt || error instanceof CheckpointNotInLog ? 'lost' : Promise.reject(error),
    );
    const tables: SavedTable[] = [];
    await mkdir(folder, { recursive: true, mode: 0o700 });
    const file = await open(join(folder, rowsFile(name)), 'wx', 0o600);
    try {
      for (const table of projection.tables) tables.push(await saveTable(db, schema, table, file, ports));
    } finally {
      await file.close();
    }
    await writeHeader(folder, name, { logId: log.id, schema, version, place, lastCommit, tables });
    return 'saved';
  });
  return outcome === 'swapped' ? saveSnapshot(folder, projection, ports) : outcome === 'saved';
}

/** Names resolve to the newest tables, whereas rows, including the checkpoint, are read as of the start of the transaction. */
async function wasSwapped(db: Queryable, schema: SchemaName): Promise<boolean> {
  const text = 'select from pg_namespace where nspname = $1::text and oid = to_regnamespace($1::text)';
  return (await db.query({ text, values: [schema] })).length === 0;
}

async function saveTable(db: Queryable, schema: SchemaName, table: TableSql, file: FileHandle, ports: SavePorts): Promise<SavedTable> {
  const sum = createHash('sha256');
  let bytes = 0;
  await db.copy!().to(`copy ${schema}.${table.name} to stdout (format binary)`, async (chunk) => {
    ports.signal.throwIfAborted();
    sum.update(chunk);
    bytes += chunk.length;
    await file.appendFile(chunk);
    await ports.pauseIfDue?.();
  });
  return { name: table.name, definition: await hashDefinition(db, schema, table), bytes, sha256: sum.digest('hex') };
}

/** Returns the size of the tables without their indexes, which is roughly the size of their snapshot. */
export async function estimateSnapshotBytes(db: Queryable, { schema, tables }: ReadModelDefinition): Promise<number> {
  const [found] = await db.query<{ bytes: string | null }>({
    text: 'select sum(pg_table_size(to_regclass(name))) as bytes from unnest($1::text[]) as name',
    values: [tables.map(({ name }) => `${schema}.${name}`)],
  });
  return Number(found!.bytes);
}
