import { systemClock } from '../platform/clock.ts';
import type { Config } from '../config/config.ts';
import type { Role } from '../config/settings.ts';
import { openDataDirectory, type DataDirectory } from '../platform/disk/data-directory.ts';
import { ensureSiteKey } from '../platform/disk/site-key-file.ts';
import { systemRandom } from '../platform/random.ts';
import type { EventLog } from '../events/event-log.ts';
import { assertCanListen } from '../gateway/http/listening.ts';
import { planProcesses } from './cores/plan.ts';
import { launchDatabase, needsDatabase, type LaunchedDatabase } from './launch-database.ts';
import type { Logger } from '../platform/logger.ts';
import type { Node } from './node.ts';
import { createShutdownStack, type ShutdownStack } from './shutdown-stack.ts';
import { endsWithContainer } from '../platform/disk/container-files.ts';
import { detectNetworkFileSystem } from '../platform/disk/network-file-system.ts';
import { openTemporaryDirectory } from '../platform/disk/temporary-directory.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { Application } from './application.ts';

/** Returns whether a node with these roles needs a persistent data directory. */
export function needsPersistentDirectory({ logEngine, databaseUrl }: Config, roles: readonly Role[]): boolean {
  return logEngine === 'lmdb' || (databaseUrl === undefined && roles.some((role) => role !== 'actors'));
}

export interface OpenedStores {
  readonly log: EventLog;
  readonly directory: DataDirectory;
  readonly database: LaunchedDatabase | undefined;
}

export interface LaunchOptions {
  readonly roles: readonly Role[];
  readonly logger: Logger;
  /** A script that calls `runWorker` with the same application. Without it, the node runs as a single process. */
  readonly workerProgram?: URL | undefined;
  /** Called as soon as the log is open, and before anything is written. Returns the settings with which the node runs. */
  readonly completeSettings?: (stores: OpenedStores) => Promise<Config>;
  /** Called after the database has been migrated and before any request is served. */
  readonly beforeServing?: (directory: DataDirectory, database: Database, log: EventLog, stack: ShutdownStack) => Promise<void>;
}

/** Starts a node in this process, including its data directory and PostgreSQL. Call `stack.stop()` to shut everything down. */
export async function launchNode(
  loadApplication: () => Promise<Application>,
  config: Config,
  { roles, logger, workerProgram, completeSettings, beforeServing }: LaunchOptions,
): Promise<{ readonly node: Node; readonly directory: DataDirectory; readonly stack: ShutdownStack }> {
  const plan = workerProgram && planProcesses(config);
  const directory =
    needsPersistentDirectory(config, roles) || config.dataDirectoryGiven
      ? await openDataDirectory(config.dataDirectory)
      : await openTemporaryDirectory();
  const stack = createShutdownStack(logger);
  stack.push('data directory', () => directory.release());
  try {
    if (needsPersistentDirectory(config, roles)) await warnIfUnsafe(directory.path, logger);
    if (roles.includes('gateway')) await assertCanListen(config);
    const database = needsDatabase(config, roles)
      ? await launchDatabase(config, directory, { logger, clock: systemClock }, stack)
      : undefined;
    const workers = plan && (await import('./cores/workers.ts')).forkWorkers(workerProgram, plan, systemClock, stack);
    // Import lazily, so that the checks above fail fast and PostgreSQL starts while the modules load.
    const [{ startNode }, application] = await Promise.all([import('./node.ts'), loadApplication()]);
    const node = await startNode(application, config, {
      roles,
      directory,
      database,
      workers,
      stack,
      logger,
      async completeSettings(log) {
        const completed = (await completeSettings?.({ log, directory, database })) ?? config;
        if (completed.siteKey && roles.includes('gateway')) await ensureSiteKey(completed.siteKey, systemRandom);
        return completed;
      },
      beforeServing: async (...opened) => beforeServing?.(directory, ...opened, stack),
    });
    return { node, directory, stack };
  } catch (error) {
    await stack.stop();
    throw error;
  }
}

async function warnIfUnsafe(path: string, logger: Logger): Promise<void> {
  if (await endsWithContainer(path))
    logger.warn({ directory: path }, 'the data directory is not on a volume, so the site will be deleted with this container');
  // On a network file system, the directory lock does not protect against other machines, and a sync may not reach the disk.
  const fileSystem = await detectNetworkFileSystem(path);
  if (fileSystem === undefined) return;
  const message = 'the data directory is on a network file system, which may lose or damage it: use a local disk';
  logger.warn({ directory: path, fileSystem }, message);
}
