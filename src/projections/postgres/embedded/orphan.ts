import { execFile } from 'node:child_process';
import { readFile, readlink, realpath, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';

/** How long to wait for each shutdown mode (fast, immediate, SIGKILL) before escalating. */
const postgresStopMs = 10_000;

/**
 * Stops a server that a killed Starling process left running. Also removes stale lock files whose pid has been reused, which would prevent
 * a new server from starting. The caller holds the data directory's lock, so any server in it is an orphan.
 */
export async function stopOrphan(cluster: string, socketFolder: string, options: { clock: Clock; logger: Logger }): Promise<void> {
  for (const lockFile of [join(cluster, 'postmaster.pid'), join(socketFolder, '.s.PGSQL.5432.lock')]) {
    const pid = await readPid(lockFile);
    if (pid === undefined || !isAlive(pid)) continue;
    if (await runsIn(pid, cluster)) {
      options.logger.warn({ pid }, 'stopping a PostgreSQL that an earlier process left behind');
      // A zombie process counts as exited. It has no working directory, so `runsIn` is false.
      await stopPostmaster(pid, options.clock, async () => !isAlive(pid) || !(await runsIn(pid, cluster)));
    } else {
      await rm(lockFile, { force: true });
    }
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
