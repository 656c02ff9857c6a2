import type { Clock } from '../platform/clock.ts';
import { readProgramSearch } from '../config/config.ts';
import type { Config } from '../config/config.ts';
import { postgresFolder } from '../platform/disk/data-directory.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';
import type { Logger } from '../platform/logger.ts';
import { startEmbeddedPostgres } from '../projections/postgres/embedded/server.ts';
import type { DatabaseTarget } from '../config/addresses/database.ts';
import type { Role } from '../config/settings.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

/** The PostgreSQL of a node that is starting. */
export interface LaunchedDatabase {
  /** Resolves when it takes connections. */
  readonly target: Promise<DatabaseTarget>;
}

/** Actors need no database. A node that only runs a job in a cluster has the one of the cluster, if it was told where that is. */
export function needsDatabase({ logEngine, databaseUrl }: Config, roles: readonly Role[]): boolean {
  return roles.length === 0 ? logEngine === 'lmdb' || databaseUrl !== undefined : roles.some((role) => role !== 'actors');
}

/**
 * The PostgreSQL of the configuration, or an embedded one, which is started. Resolves when only its own process is at work: whoever then loads
 * the rest of Starling, which takes as long, holds nothing up.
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
    // Pushed before it runs: whoever fails in the meantime still stops it.
    stack.push('PostgreSQL', async () => (await starting.catch(() => undefined))?.stop());
    const target = starting.then(({ connection }) => connection);
    // Whoever awaits the target hears of it.
    target.catch(onLaunch);
  });
}
