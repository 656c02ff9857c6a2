import type { Clock } from '../platform/clock.ts';
import { readProgramSearch, type Config } from '../config/config.ts';
import { postgresFolder, type DataDirectory } from '../platform/disk/data-directory.ts';
import { exists } from '../platform/disk/exists.ts';
import type { Queryable } from '../projections/postgres/database.ts';
import type { Logger } from '../platform/logger.ts';
import { startEmbeddedPostgres } from '../projections/postgres/embedded/server.ts';
import type { DatabaseTarget } from '../config/addresses/database.ts';
import type { Role } from '../config/settings.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

interface Ports {
  readonly logger: Logger;
  readonly clock: Clock;
}

/** A PostgreSQL server that may still be starting. */
export interface LaunchedDatabase {
  /** Resolves when the server accepts connections. */
  readonly target: Promise<DatabaseTarget>;
}

/** Reads from a database that has not been migrated yet. Returns undefined if it lacks the table. */
export async function inspectDatabase<Value>(
  launched: LaunchedDatabase,
  logger: Logger,
  table: string,
  read: (database: Queryable) => Promise<Value>,
): Promise<Value | undefined> {
  const { openDatabase } = await import('../projections/postgres/pg-database.ts');
  const database = await openDatabase(await launched.target, { logger, applicationName: 'starling' });
  try {
    const found = await database.query({ text: 'select where to_regclass($1) is not null', values: [table] });
    return found.length > 0 ? await read(database) : undefined;
  } finally {
    await database.close();
  }
}

export async function hasReadModels(launched: LaunchedDatabase, logger: Logger): Promise<boolean> {
  const rows = await inspectDatabase(launched, logger, 'starling.checkpoints', (db) =>
    db.query({ text: 'select from starling.checkpoints' }),
  );
  return rows !== undefined && rows.length > 0;
}

/** Actors need no database. A node that only runs a job against a cluster uses the cluster's database if DATABASE_URL is set. */
export function needsDatabase({ logEngine, databaseUrl }: Config, roles: readonly Role[]): boolean {
  return roles.length === 0 ? logEngine === 'lmdb' || databaseUrl !== undefined : roles.some((role) => role !== 'actors');
}

/**
 * Uses the configured PostgreSQL, or starts the embedded one. Resolves as soon as its process has been spawned, so that the caller can load
 * the rest of Starling, which takes about as long, in parallel.
 */
export async function launchDatabase(
  config: Config,
  directory: DataDirectory,
  ports: Ports,
  stack: ShutdownStack,
): Promise<LaunchedDatabase> {
  if (config.databaseUrl !== undefined) return { target: Promise.resolve({ url: config.databaseUrl }) };
  const isNewSite = directory.fresh && config.logEngine === 'lmdb';
  if (isNewSite || (await exists(directory.inside(postgresFolder)))) return launchEmbedded(directory, ports, stack);
  // The log may show that the site has another database, so this one is created only when it is first used.
  let target: Promise<DatabaseTarget> | undefined;
  return {
    get target() {
      return (target ??= launchEmbedded(directory, ports, stack).then((launched) => launched.target));
    },
  };
}

function launchEmbedded(directory: DataDirectory, ports: Ports, stack: ShutdownStack): Promise<LaunchedDatabase> {
  return new Promise((resolve) => {
    const onLaunch = () => resolve({ target });
    const starting = startEmbeddedPostgres({
      directory: directory.inside(postgresFolder),
      ...ports,
      environment: readProgramSearch(),
      onLaunch,
    });
    // Register it before it is ready, so that it is stopped even if another component fails first.
    stack.push('PostgreSQL', async () => (await starting.catch(() => undefined))?.stop());
    const target = starting.then(({ connection }) => connection);
    // On failure, resolve anyway. The caller gets the error when it awaits `target`.
    target.catch(onLaunch);
  });
}
