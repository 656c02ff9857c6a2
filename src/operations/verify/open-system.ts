import { spawn } from 'node:child_process';
import { readProgramSearch, type Config } from '../../config/config.ts';
import { openDataDirectory, postgresFolder } from '../../platform/disk/data-directory.ts';
import { DirectoryInUse } from '../../platform/disk/directory-lock.ts';
import { openTemporaryDirectory } from '../../platform/disk/temporary-directory.ts';
import { stateTableSql } from '../../network/tables.ts';
import { migrateSchema } from '../../projections/migrate-schema.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { findEmbeddedPostgres, startEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import type { ShutdownStack } from '../../node/shutdown-stack.ts';
import { configuredLog, openLogToRead, type LogPorts } from '../log-copy/log-address.ts';
import { allowsTemporaryTables } from './rebuild.ts';
import type { System } from './verify-system.ts';
import { recallForReading } from '../remembered-settings/recall-for-reading.ts';

/**
 * Opens the log and the database of a running or stopped system, read-only. `media` is set only `withMedia`.
 * @throws {ConfigError}
 * @throws {LogUnavailable}
 * @throws {DatabaseUnavailable}
 */
export async function openSystem(
  config: Config,
  ports: LogPorts,
  stack: ShutdownStack,
  { withMedia } = { withMedia: false },
): Promise<System & Pick<Config, 'media'>> {
  const address = configuredLog(config);
  const { log } = await openLogToRead(address, ports);
  stack.push('event log', () => log.close());
  // The log of a cluster can be checked without its database.
  const needed = [...(config.logEngine === 'lmdb' ? (['database'] as const) : []), ...(withMedia ? (['media'] as const) : [])];
  const recalled = { ...config, ...(await recallForReading(config, { log, address }, needed)) };
  const media = withMedia ? recalled.media : undefined;
  const target = config.databaseUrl === undefined ? await openEmbeddedDatabase(config, ports, stack) : { url: config.databaseUrl };
  const database = target && (await openDatabase(target, { logger: ports.logger, applicationName: 'starling verify', readOnly: true }));
  if (database) stack.push('database', () => database.close());
  if (database === undefined || (await allowsTemporaryTables(database))) return { log, database, media };
  const scratch = await scratchDatabase(ports, stack).catch((cause: unknown) => {
    const advice =
      'set DATABASE_URL to a primary server and a role with the TEMPORARY privilege, or allow verify to start its own PostgreSQL under TMPDIR';
    throw new Error(`verify needs temporary tables: ${advice}. Starting PostgreSQL failed: ${(cause as Error).message}`, { cause });
  });
  return { log, database, scratch, media };
}

/**
 * This script waits for its stdin to close, which happens when this process exits, even on SIGKILL. It then stops the server whose pid file
 * is `$2`, and removes the folder `$1`.
 */
const cleanupScript = 'read -r _; [ -d "$1" ] || exit; kill -QUIT "$(head -n 1 "$2")"; sleep 1; rm -rf "$1"';

/** An empty PostgreSQL that lives as long as this process. */
export async function scratchDatabase(ports: LogPorts, stack: ShutdownStack): Promise<Database> {
  const directory = await openTemporaryDirectory();
  stack.push('scratch directory', () => directory.release());
  const folder = directory.inside(postgresFolder);
  spawn('/bin/sh', ['-c', cleanupScript, 'sh', directory.path, `${folder}/cluster/postmaster.pid`], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
    .on('error', (error) => ports.logger.warn({ error: error.message }, `if verify is killed, ${directory.path} stays until its next run`))
    .unref();
  const postgres = await startEmbeddedPostgres({ directory: folder, ...ports, environment: readProgramSearch() });
  stack.push('scratch PostgreSQL', () => postgres.stop());
  const database = await openDatabase(postgres.connection, { logger: ports.logger });
  stack.push('scratch database', () => database.close());
  // Page queries read checkpoints and read markers.
  await migrateSchema(database, stateTableSql);
  return database;
}

/** Returns the embedded PostgreSQL of a data directory. If it is not running, this starts it and keeps the directory locked. */
export async function openEmbeddedDatabase(
  { dataDirectory, logEngine }: Pick<Config, 'dataDirectory' | 'logEngine'>,
  ports: LogPorts,
  stack: ShutdownStack,
): Promise<DatabaseTarget | undefined> {
  if (logEngine !== 'lmdb') return undefined;
  const directory = await openDataDirectory(dataDirectory).catch((error: unknown) => {
    if (error instanceof DirectoryInUse) return undefined;
    throw error;
  });
  if (directory === undefined) return findEmbeddedPostgres(`${dataDirectory}/postgres`);
  stack.push('data directory', () => directory.release());
  const folder = directory.inside(postgresFolder);
  if ((await findEmbeddedPostgres(folder)) === undefined) return undefined;
  const postgres = await startEmbeddedPostgres({ directory: folder, ...ports, environment: readProgramSearch() });
  stack.push('PostgreSQL', () => postgres.stop());
  return postgres.connection;
}
