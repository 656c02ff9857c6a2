import { systemClock } from '../clock.ts';
import type { Config } from '../config.ts';
import type { Role } from '../settings.ts';
import { openDataDirectory } from '../disk/data-directory.ts';
import { assertCanListen } from '../gateway/http/listening.ts';
import { launchDatabase, needsDatabase } from '../node/launch-database.ts';
import type { Logger } from '../logger.ts';
import type { Node } from '../node/node.ts';
import { createShutdownStack } from '../node/shutdown-stack.ts';
import { loadSavedSessions } from './backup/saved-sessions.ts';
import { serveControl } from './control/server.ts';
import { createJobs } from './control/jobs.ts';
import { networkFileSystemOf } from '../disk/network-file-system.ts';
import { openTemporaryDirectory } from '../disk/temporary-directory.ts';

/** A node in this process, with its data directory and control socket. */
export interface OwnNode {
  readonly node: Node;
  readonly runJob: ReturnType<typeof createJobs>;
  /** Stops the parts in reverse order, and releases the data directory last. */
  stop(): Promise<void>;
}

/** Does a node with these roles write files that the next start needs? */
export function keepsFiles({ logEngine, databaseUrl }: Config, roles: readonly Role[]): boolean {
  return logEngine === 'lmdb' || (databaseUrl === undefined && roles.some((role) => role !== 'actors'));
}

export async function runNode(config: Config, roles: readonly Role[], logger: Logger): Promise<OwnNode> {
  const directory =
    keepsFiles(config, roles) || config.dataDirectoryGiven ? await openDataDirectory(config.dataDirectory) : await openTemporaryDirectory();
  const stack = createShutdownStack(logger);
  stack.push('data directory', () => directory.release());
  try {
    if (keepsFiles(config, roles)) await warnOfNetwork(directory.path, logger);
    if (roles.includes('gateway')) await assertCanListen(config);
    const database = needsDatabase(config, roles)
      ? await launchDatabase(config, directory, { logger, clock: systemClock }, stack)
      : undefined;
    // Loaded only now: the checks above answer at once, and PostgreSQL starts while the modules load.
    const { startNode } = await import('../node/node.ts');
    const node = await startNode(config, {
      roles,
      directory,
      database,
      stack,
      logger,
      beforeServing: (opened) => loadSavedSessions(directory, opened, logger),
    });
    const runJob = createJobs(node);
    const control = await serveControl(directory.controlSocket, runJob, { logger });
    stack.push('control socket', () => control.close());
    return { node, runJob, stop: () => stack.stop() };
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
