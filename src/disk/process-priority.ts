import { readdir } from 'node:fs/promises';
import { constants, getPriority, setPriority } from 'node:os';

/** The lowest priority would starve on a busy machine. */
export const lowPriority = constants.priority.PRIORITY_BELOW_NORMAL;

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
