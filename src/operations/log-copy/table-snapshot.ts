import { copyFile, open } from 'node:fs/promises';
import { join } from 'node:path';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import { openTemporaryDirectory } from '../../platform/disk/temporary-directory.ts';
import type { LogId } from '../../events/ids.ts';
import { stateTables } from '../../network/state-tables.ts';
import { createShutdownStack, type ShutdownStack } from '../../node/shutdown-stack.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import type { Database, Queryable } from '../../projections/postgres/database.ts';
import { findEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { savedSessionsName } from '../backup/saved-sessions.ts';
import { saveTable } from '../backup/saved-tables.ts';
import { openEmbeddedDatabase } from '../verify/open-system.ts';
import { copiedTablesName } from './copied-tables.ts';
import type { CopyPlan } from './plan.ts';

/** All rows of the source's state tables at one moment, in a temporary file. */
export interface TableSnapshot {
  readonly file: string;
  /** The source of the rows, for use in messages. */
  readonly origin: string;
}

/** A source's state tables are in its database or, if it was restored or copied and has not been started since, in a file. */
export type SourceTables = { readonly origin: string } & ({ readonly database: Database } | { readonly file: string });

type Source = Pick<CopyPlan, 'from' | 'sourceLogId' | 'databaseUrl' | 'ports'>;

/** Returns undefined if the source's tables cannot be found. Stopping `stack` deletes the file. */
export async function snapshotTables(source: Source, stack: ShutdownStack): Promise<TableSnapshot | undefined> {
  // A stopped source is locked only while its tables are read.
  const reading = createShutdownStack(source.ports.logger);
  try {
    const tables = await openSourceTables(source, reading);
    return tables && (await takeSnapshot(tables, stack));
  } finally {
    await reading.stop();
  }
}

export async function openSourceTables(
  { from, sourceLogId, databaseUrl, ports }: Source,
  stack: ShutdownStack,
): Promise<SourceTables | undefined> {
  async function connect(target: DatabaseTarget): Promise<Database> {
    const database = await openDatabase(target, { logger: ports.logger, applicationName: 'starling log copy', readOnly: true });
    stack.push('database', () => database.close());
    return database;
  }

  const external = databaseUrl === undefined ? undefined : await connect({ url: databaseUrl });
  if (external && (await readDatabaseLogId(external)) === sourceLogId) return { database: external, origin: 'DATABASE_URL' };
  if (from.engine !== 'lmdb') return undefined;
  for (const file of [copiedTablesName, savedSessionsName].map((name) => join(from.directory, name)))
    if (await exists(file)) return { file, origin: file };
  if ((await findEmbeddedPostgres(join(from.directory, postgresFolder))) === undefined) return undefined;
  const embedded = await openEmbeddedDatabase({ dataDirectory: from.directory, logEngine: 'lmdb' }, ports, stack);
  return { database: await connect(embedded!), origin: 'the embedded PostgreSQL of FROM' };
}

/** Stopping `stack` deletes the file. */
export async function takeSnapshot(tables: SourceTables, stack: ShutdownStack): Promise<TableSnapshot> {
  const folder = await openTemporaryDirectory();
  stack.push('snapshot of the tables', () => folder.release());
  const file = folder.inside(copiedTablesName);
  await ('file' in tables ? copyFile(tables.file, file) : saveAll(tables.database, file));
  return { file, origin: tables.origin };
}

/** Returns the id of the log that a database's read models were built from, or undefined if no node has used the database yet. */
export async function readDatabaseLogId(db: Queryable): Promise<LogId | undefined> {
  if ((await db.query({ text: `select where to_regclass('starling.checkpoints') is null` })).length > 0) return undefined;
  return (await db.query<{ id: LogId }>({ text: 'select log_id as id from starling.checkpoints limit 1' }))[0]?.id;
}

async function saveAll(database: Database, path: string): Promise<void> {
  const file = await open(path, 'wx', 0o600);
  try {
    await database.transaction({ isolation: 'repeatable read', readOnly: true, noTimeout: true }, async (db) => {
      for (const { name } of stateTables) await saveTable(db, file, name);
    });
  } finally {
    await file.close();
  }
}
