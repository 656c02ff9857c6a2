import { execFile } from 'node:child_process';
import { readdir, writeFile } from 'node:fs/promises';
import { constants, getPriority, setPriority } from 'node:os';
import { promisify } from 'node:util';

/** The lowest priority would starve on a busy machine. */
const lowPriority = constants.priority.PRIORITY_BELOW_NORMAL;

/** Others get the CPU before this process. */
export async function lowerPriority(pid: number): Promise<void> {
  // On Linux each thread has a priority of its own.
  for (const thread of await readdir(`/proc/${pid}/task`).catch(() => [pid])) {
    try {
      if (getPriority(Number(thread)) < lowPriority) setPriority(Number(thread), lowPriority);
    } catch {
      // It has ended, or is another user's.
    }
  }
}

/**
 * The same for a long job, in a process that leads a session. To Linux a core with work of low priority is busy, so it crowds all who serve on the others.
 * A core with work of the idle class counts as free. `chrt` of util-linux sets that class. Without it the low priority has to do.
 */
export async function useIdleTime(pid: number): Promise<void> {
  await lowerPriority(pid);
  await promisify(execFile)('chrt', ['--idle', '--all-tasks', '--pid', '0', String(pid)]).catch(() => undefined);
  await lowerSession(pid);
}

/** Linux may share the CPU among sessions first: then the job keeps a tenth of a full machine. It refuses changes in quick succession. */
export async function lowerSession(pid: number): Promise<void> {
  await writeFile(`/proc/${pid}/autogroup`, String(lowPriority)).catch(() => undefined);
}
