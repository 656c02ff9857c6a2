import { systemClock } from '../platform/clock.ts';
import type { Config } from '../config/config.ts';
import type { Role } from '../config/settings.ts';
import { openDataDirectory } from '../platform/disk/data-directory.ts';
import { ensureSiteKey } from '../platform/disk/site-key-file.ts';
import { systemRandom } from '../platform/random.ts';
import type { EventLog } from '../events/event-log.ts';
import { assertCanListen } from '../gateway/http/listening.ts';
import { planProcesses } from './cores/plan.ts';
import { launchDatabase, needsDatabase } from './launch-database.ts';
import type { Logger } from '../platform/logger.ts';
import type { Node } from './node.ts';
import { createShutdownStack } from './shutdown-stack.ts';
import { networkFileSystemOf } from '../platform/disk/network-file-system.ts';
import { openTemporaryDirectory } from '../platform/disk/temporary-directory.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { Application } from './application.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';

/** Does a node with these roles write files that the next start needs? */
export function keepsFiles({ logEngine, databaseUrl }: Config, roles: readonly Role[]): boolean {
  return logEngine === 'lmdb' || (databaseUrl === undefined && roles.some((role) => role !== 'actors'));
}

export interface LaunchOptions {
  readonly roles: readonly Role[];
  readonly logger: Logger;
  /** A program that calls `runWorker` with the same application. Without it, all stays in this process. */
  readonly workerProgram?: URL | undefined;
  /** Called when the tables are up to date, before anybody is served. */
  readonly beforeServing?: (directory: DataDirectory, database: Database, log: EventLog) => Promise<void>;
}

/** Starts a node in this process, with its data directory and PostgreSQL. To stop `stack` ends them all. */
export async function launchNode(
  loadApplication: () => Promise<Application>,
  config: Config,
  { roles, logger, workerProgram, beforeServing }: LaunchOptions,
): Promise<{ readonly node: Node; readonly directory: DataDirectory; readonly stack: ShutdownStack }> {
  const plan = workerProgram && planProcesses(config);
  const directory =
    keepsFiles(config, roles) || config.dataDirectoryGiven ? await openDataDirectory(config.dataDirectory) : await openTemporaryDirectory();
  const stack = createShutdownStack(logger);
  stack.push('data directory', () => directory.release());
  try {
    if (keepsFiles(config, roles)) await warnOfNetwork(directory.path, logger);
    if (roles.includes('gateway')) await assertCanListen(config);
    if (config.siteKey && roles.includes('gateway')) await ensureSiteKey(config.siteKey, systemRandom);
    const database = needsDatabase(config, roles)
      ? await launchDatabase(config, directory, { logger, clock: systemClock }, stack)
      : undefined;
    const workers = plan && (await import('./cores/workers.ts')).forkWorkers(workerProgram, plan, config, systemClock, stack);
    // Loaded only now: the checks above answer at once, and PostgreSQL starts while the modules load.
    const [{ startNode }, application] = await Promise.all([import('./node.ts'), loadApplication()]);
    const node = await startNode(application, config, {
      roles,
      directory,
      database,
      workers,
      stack,
      logger,
      beforeServing: async (...opened) => beforeServing?.(directory, ...opened),
    });
    return { node, directory, stack };
  } catch (error) {
    await stack.stop();
    throw error;
  }
}

/** The lock of the directory is only seen on this machine, and a sync may not reach a disk. */
async function warnOfNetwork(path: string, logger: Logger): Promise<void> {
  const fileSystem = await networkFileSystemOf(path);
  if (fileSystem === undefined) return;
  const message = 'the data directory is on a network file system, which may lose or damage it: use a local disk';
  logger.warn({ directory: path, fileSystem }, message);
}
