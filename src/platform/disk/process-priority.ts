import { execFile } from 'node:child_process';
import { readdir, writeFile } from 'node:fs/promises';
import { constants, getPriority, setPriority } from 'node:os';
import { promisify } from 'node:util';

/** Not the lowest priority, at which a process would starve on a busy machine. */
const lowPriority = constants.priority.PRIORITY_BELOW_NORMAL;

/** Lowers the CPU scheduling priority of a process. */
export async function lowerPriority(pid: number): Promise<void> {
  // On Linux, each thread has its own priority.
  for (const thread of await readdir(`/proc/${pid}/task`).catch(() => [pid])) {
    try {
      if (getPriority(Number(thread)) < lowPriority) setPriority(Number(thread), lowPriority);
    } catch {
      // The thread has exited, or belongs to another user.
    }
  }
}

/**
 * Moves a background job to the idle scheduling class. The process must be a session leader.
 * Linux considers a core busy even if it runs only low-priority work, and crowds the serving processes onto the other cores. A core that
 * runs idle-class work counts as free. Setting the class requires `chrt` from util-linux. Without it, the job only gets a lower priority.
 */
export async function useIdleTime(pid: number): Promise<void> {
  await lowerPriority(pid);
  await promisify(execFile)('chrt', ['--idle', '--all-tasks', '--pid', '0', String(pid)]).catch(() => undefined);
  await lowerSessionPriority(pid);
}

/**
 * Lowers the priority of the session's autogroup, because Linux may divide the CPU among sessions first. The job still gets a tenth of a
 * fully loaded machine. The kernel rejects changes made in quick succession.
 */
export async function lowerSessionPriority(pid: number): Promise<void> {
  await writeFile(`/proc/${pid}/autogroup`, String(lowPriority)).catch(() => undefined);
}
