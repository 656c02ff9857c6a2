import { execFile } from 'node:child_process';
import { readFile, readlink, realpath, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import { waitUntilClosed } from '../../../platform/disk/liveness-socket.ts';

/** How long to wait for each shutdown mode (fast, immediate, SIGKILL) before escalating. */
const postgresStopMs = 10_000;

/** A process that was just killed closes its socket within this time. */
const socketCloseMs = 1_000;

/** How long the backends of a killed server may take to notice it and exit. */
const backendsExitMs = 60_000;

/** Every process of a server inherits this liveness socket. PostgreSQL's own lock file and shared memory protect only one container. */
export const livenessSocketName = 'running.sock';

export const livenessSocketOf = (cluster: string): string => join(dirname(cluster), livenessSocketName);

/**
 * Stops a server that a killed Starling process left running. Also removes stale lock files whose pid has been reused, which would prevent
 * a new server from starting. The caller holds the data directory's lock, so any server in it is an orphan.
 * @throws {Error} if a server is running that this process cannot stop.
 */
export async function stopOrphan(
  cluster: string,
  socketFolder: string,
  { clock, logger }: { clock: Clock; logger: Logger },
): Promise<void> {
  const socket = join(socketFolder, '.s.PGSQL.5432');
  const lockFiles = [join(cluster, 'postmaster.pid'), `${socket}.lock`];
  for (const lockFile of lockFiles) {
    const pid = await readPid(lockFile);
    if (pid === undefined || !isAlive(pid) || !(await runsIn(pid, cluster))) continue;
    logger.warn({ pid }, 'stopping a PostgreSQL that an earlier process left behind');
    // A zombie process counts as exited. It has no working directory, so `runsIn` is false.
    await stopPostmaster(pid, clock, async () => !isAlive(pid) || !(await runsIn(pid, cluster)));
  }
  // A server that accepts connections will not exit by itself.
  const isServing = !(await waitUntilClosed(socket, clock, socketCloseMs));
  if (isServing || !(await waitUntilClosed(livenessSocketOf(cluster), clock, backendsExitMs)))
    throw new Error(
      `${cluster} is in use by a PostgreSQL that Starling cannot stop, probably in another container: stop that container or server first`,
    );
  for (const lockFile of lockFiles) {
    const pid = await readPid(lockFile);
    if (pid !== undefined && isAlive(pid)) await rm(lockFile, { force: true });
  }
}

/** Escalates from a fast shutdown to an immediate one and then to SIGKILL, until the process exits. */
export async function stopPostmaster(pid: number, clock: Clock, exited: () => boolean | Promise<boolean>): Promise<void> {
  for (const signal of ['SIGINT', 'SIGQUIT', 'SIGKILL'] as const) {
    send(pid, signal);
    const deadline = clock.monotonicMs() + postgresStopMs;
    while (clock.monotonicMs() < deadline) {
      if (await exited()) return;
      await clock.sleep(5);
    }
  }
}

/** Reads the pid from the first line of a PostgreSQL lock file. It may be negated in a socket's lock file. */
async function readPid(lockFile: string): Promise<number | undefined> {
  const text = await readFile(lockFile, 'utf8').catch(() => '');
  const pid = Math.abs(Number.parseInt(text, 10));
  return Number.isSafeInteger(pid) && pid > 1 ? pid : undefined;
}

function isAlive(pid: number): boolean {
  return send(pid, 0);
}

function send(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    process.kill(pid, signal);
    return true;
  } catch (cause) {
    return (cause as NodeJS.ErrnoException).code === 'EPERM';
  }
}

async function runsIn(pid: number, cluster: string): Promise<boolean> {
  const folder = await realpath(cluster);
  if (process.platform !== 'linux') {
    const listed = await promisify(execFile)('ps', ['-o', 'command=', '-p', String(pid)]).catch(() => ({ stdout: '' }));
    return listed.stdout.includes('postgres') && listed.stdout.includes(folder);
  }
  try {
    const [runsFrom, program] = await Promise.all([readlink(`/proc/${pid}/cwd`), readlink(`/proc/${pid}/exe`)]);
    return runsFrom === folder && basename(program).startsWith('postgres');
  } catch {
    return false;
  }
}
