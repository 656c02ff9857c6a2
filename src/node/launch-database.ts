import type { Clock } from '../platform/clock.ts';
import { readProgramSearch, type Config } from '../config/config.ts';
import { postgresFolder, type DataDirectory } from '../platform/disk/data-directory.ts';
import type { Logger } from '../platform/logger.ts';
import { startEmbeddedPostgres } from '../projections/postgres/embedded/server.ts';
import type { DatabaseTarget } from '../config/addresses/database.ts';
import type { Role } from '../config/settings.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

/** A PostgreSQL server that may still be starting. */
export interface LaunchedDatabase {
  /** Resolves when the server accepts connections. */
  readonly target: Promise<DatabaseTarget>;
}

/** Actors need no database. A node that only runs a job against a cluster uses the cluster's database if DATABASE_URL is set. */
export function needsDatabase({ logEngine, databaseUrl }: Config, roles: readonly Role[]): boolean {
  return roles.length === 0 ? logEngine === 'lmdb' || databaseUrl !== undefined : roles.some((role) => role !== 'actors');
}

/**
 * Uses the configured PostgreSQL, or starts the embedded one. Resolves as soon as its process has been spawned, so that the caller can load
 * the rest of Starling, which takes about as long, in parallel.
 */
export function launchDatabase(
  config: Config,
  directory: DataDirectory,
  ports: { logger: Logger; clock: Clock },
  stack: ShutdownStack,
): Promise<LaunchedDatabase> {
  if (config.databaseUrl !== undefined) return Promise.resolve({ target: Promise.resolve({ url: config.databaseUrl }) });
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
