import type { ChildProcess } from 'node:child_process';
import { chmod, mkdir, readFile, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { exponentialBackoffMs } from '../../../platform/backoff.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import { exists } from '../../../platform/disk/exists.ts';
import { isListening, openLivenessSocket } from '../../../platform/disk/liveness-socket.ts';
import { folderForSocket } from '../../../platform/disk/socket-path.ts';
import { findPostgresBinaries } from './binaries.ts';
import { initializeCluster } from './data-files.ts';
import { livenessSocketOf, stopOrphan, stopPostmaster } from './orphan.ts';
import { collectOutput, explainFailure, spawnUnprivileged, type PostgresBinaries } from './run-binaries.ts';
import { scaledToMemory } from '../../../platform/machine-memory.ts';

/** A server that has run for this long is considered healthy, which resets the restart backoff. */
export const postgresHealthyAfterMs = 10_000;

/** The initial delay of the exponential backoff for a server that keeps crashing, as it does on a full disk. */
export const restartBackoffMsMin = 1_000;
const restartBackoffMsMax = 30_000;

/** The startup timeout, which includes time for crash recovery. */
const postgresStartMs = 60_000;

export interface EmbeddedPostgres {
  /** `host` is the folder of the Unix socket, which only its owner can access. There is no TCP port. */
  readonly connection: { readonly host: string; readonly user: string; readonly database: string };
  /** The pid of the current server, which changes after a restart. */
  pid(): number | undefined;
  /** The number of restarts after an unexpected exit. */
  restarts(): number;
  /** Shuts the server down, by force if necessary, and waits for it to exit. */
  stop(): Promise<void>;
}

// fsync and synchronous_commit stay on, because sessions are stored here too. A single machine with short queries needs no replication or
// parallel workers.
const settings: Readonly<Record<string, string>> = {
  listen_addresses: '',
  unix_socket_permissions: '0700',
  max_connections: '100',
  shared_buffers: `${scaledToMemory(128)}MB`,
  effective_cache_size: '1GB',
  work_mem: `${scaledToMemory(16)}MB`,
  maintenance_work_mem: `${scaledToMemory(128)}MB`,
  autovacuum_max_workers: String(scaledToMemory(3)),
  wal_level: 'minimal',
  max_wal_senders: '0',
  max_wal_size: '1GB',
  checkpoint_timeout: '15min',
  // Pagination relies on index-only scans, which need recently vacuumed pages.
  autovacuum_naptime: '15s',
  // By default, autovacuum occupies a core for seconds. Sorting a sample cannot be throttled, so use the same small samples as a replay.
  autovacuum_vacuum_cost_delay: '10ms',
  default_statistics_target: '10',
  jit: 'off',
  max_parallel_workers_per_gather: '0',
  max_logical_replication_workers: '0',
  max_worker_processes: '2',
  random_page_cost: '1.1',
  // Logged statements and error details would contain user content.
  log_min_error_statement: 'panic',
  log_error_verbosity: 'terse',
  log_min_messages: 'warning',
  log_checkpoints: 'off',
  // Tells nodes that connect by URL that the whole server belongs to Starling.
  'starling.embedded': 'on',
};
/** Settings that exist only in PostgreSQL 18 and later. */
const settingsFrom18: Readonly<Record<string, string>> = { io_method: 'sync' };

/**
 * Starts and supervises a PostgreSQL server whose data is in `directory/cluster`. The caller must hold the data directory's lock, because
 * any server that is already running there is stopped as an orphan.
 * @throws {Error} with a suggested fix if the server cannot be initialized or started.
 */
export async function startEmbeddedPostgres(options: {
  directory: string;
  logger: Logger;
  clock: Clock;
  /** Supplies PATH and STARLING_POSTGRES_BIN, for finding the binaries. */
  environment: NodeJS.ProcessEnv;
  /** Called whenever a PostgreSQL process has been spawned during startup, before waiting for it. */
  onLaunch?: () => void;
}): Promise<EmbeddedPostgres> {
  const { logger, clock, onLaunch } = options;
  const directory = resolve(options.directory);
  const cluster = join(directory, 'cluster');
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const binaries = await findPostgresBinaries(options.environment, { cluster, libraries: join(directory, 'libraries') });
  const host = await createSocketFolder(directory);
  await initializeCluster(binaries, cluster, onLaunch);
  await stopOrphan(cluster, host, { clock, logger });

  let running = await startServer(binaries, cluster, host, clock, onLaunch);
  let restarts = 0;
  const stopping = new AbortController();
  let restarting: Promise<void> = Promise.resolve();
  /** The number of consecutive restarts that failed or were soon followed by a crash. */
  let failures = 0;

  const supervise = (server: Server) => {
    const startedAt = clock.monotonicMs();
    void server.exited.then(() => {
      if (stopping.signal.aborted) return;
      if (clock.monotonicMs() - startedAt > postgresHealthyAfterMs) failures = 0;
      logger.error({ pid: server.pid, output: server.output() }, 'PostgreSQL exited unexpectedly');
      restarting = restart();
    });
  };
  // Retry forever, because the cause (such as a full disk) may be fixed while this process is running.
  const restart = async () => {
    while (!stopping.signal.aborted) {
      await clock.sleep(backoffMs(failures++), stopping.signal);
      if (stopping.signal.aborted) return;
      try {
        await stopOrphan(cluster, host, { clock, logger });
        running = await startServer(binaries, cluster, host, clock);
        restarts += 1;
        logger.warn({ pid: running.pid, restarts }, 'PostgreSQL restarted');
        supervise(running);
        return;
      } catch (cause) {
        logger.error({ error: String(cause) }, 'PostgreSQL could not be restarted');
      }
    }
  };
  supervise(running);

  return {
    connection: connectionAt(host),
    pid: () => running.pid,
    restarts: () => restarts,
    stop: async () => {
      stopping.abort();
      await restarting;
      if (!running.hasExited()) await stopPostmaster(running.pid, clock, running.hasExited);
      if (!(await isListening(livenessSocketOf(cluster)))) await rm(livenessSocketOf(cluster), { force: true });
    },
  };
}

/** The first restart is immediate, and later ones back off exponentially. */
function backoffMs(failures: number): number {
  return failures === 0 ? 0 : exponentialBackoffMs(failures, restartBackoffMsMin, restartBackoffMsMax);
}

/** Returns the connection settings for a server that another process runs in `directory`, or undefined if it has no cluster. */
export async function findEmbeddedPostgres(directory: string): Promise<EmbeddedPostgres['connection'] | undefined> {
  if (!(await exists(join(resolve(directory), 'cluster', 'PG_VERSION')))) return undefined;
  return connectionAt(await socketFolderOf(resolve(directory)));
}

function connectionAt(host: string): EmbeddedPostgres['connection'] {
  return { host, user: 'starling', database: 'postgres' };
}

function socketFolderOf(directory: string): Promise<string> {
  return folderForSocket(join(directory, 'socket'), '.s.PGSQL.5432');
}

async function createSocketFolder(directory: string): Promise<string> {
  const folder = await socketFolderOf(directory);
  if (folder !== join(directory, 'socket')) return folder;
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await chmod(folder, 0o700);
  return folder;
}

interface Server {
  readonly pid: number;
  readonly exited: Promise<void>;
  hasExited(): boolean;
  output(): string;
}

/** Starts the server and waits until it accepts connections. Retries while the backends of a killed server are still exiting. */
async function startServer(
  binaries: PostgresBinaries,
  cluster: string,
  host: string,
  clock: Clock,
  onLaunch?: () => void,
): Promise<Server> {
  const all = Object.entries({ ...settings, ...(binaries.major >= 18 && settingsFrom18), unix_socket_directories: host });
  const args = ['-D', cluster, ...all.flatMap(([name, value]) => ['-c', `${name}=${value}`])];
  // PostgreSQL refuses a folder that its group can write to, and Kubernetes adds that permission whenever it mounts a volume with
  // `fsGroup`. If the folder belongs to another user, PostgreSQL says so.
  await chmod(cluster, 0o700).catch(() => undefined);
  const liveness = await openLivenessSocket(livenessSocketOf(cluster));
  try {
    return await spawnUntilReady(() => spawnUnprivileged(binaries.postgres, args, binaries.libraryPath, [liveness.descriptor]), {
      cluster,
      clock,
      onLaunch,
    });
  } finally {
    liveness.close();
  }
}

async function spawnUntilReady(
  spawnServer: () => ChildProcess,
  { cluster, clock, onLaunch }: { cluster: string; clock: Clock; onLaunch: (() => void) | undefined },
): Promise<Server> {
  const deadline = clock.monotonicMs() + postgresStartMs;
  for (;;) {
    const child = spawnServer();
    onLaunch?.();
    const output = collectOutput(child);
    let failure: unknown;
    let ended = false;
    const exited = new Promise<void>((resolvePromise) => {
      child.once('error', (cause) => {
        failure = cause;
        ended = true;
        resolvePromise();
      });
      child.once('exit', () => {
        ended = true;
        resolvePromise();
      });
    });
    while (!ended && clock.monotonicMs() < deadline) {
      if (await isReady(cluster, child.pid)) return { pid: child.pid!, exited, hasExited: () => ended, output };
      await clock.sleep(5);
    }
    if (!ended && child.pid !== undefined) await stopPostmaster(child.pid, clock, () => ended);
    if (clock.monotonicMs() >= deadline || !output().includes('still in use'))
      throw explainFailure('PostgreSQL did not start', output(), failure);
    await clock.sleep(50);
  }
}

/** Uses the same check as `pg_ctl`: the lock file has the server's pid, and its status line is "ready". */
async function isReady(cluster: string, pid: number | undefined): Promise<boolean> {
  const lines = (await readFile(join(cluster, 'postmaster.pid'), 'utf8').catch(() => '')).split('\n');
  return Number(lines[0]) === pid && lines[7]?.trim() === 'ready';
}
