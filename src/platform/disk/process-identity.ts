import { readFile } from 'node:fs/promises';
import { parseRecord } from '../json.ts';

/** Identifies a process by pid, start time and boot id, so that a reused pid is not mistaken for it. */
export interface ProcessIdentity {
  readonly pid: number;
  readonly start: string;
  readonly boot: string;
}

/** Returns undefined if there is no such process. On systems without /proc, only the pid is filled in. */
export async function readProcessIdentity(pid: number): Promise<ProcessIdentity | undefined> {
  try {
    const [stat, boot] = await Promise.all([readFile(`/proc/${pid}/stat`, 'utf8'), readFile('/proc/sys/kernel/random/boot_id', 'utf8')]);
    // Field 2 is the name in parentheses, and may itself contain spaces and parentheses. Field 3 is the state, and field 22 is the start
    // time.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' || fields[0] === 'X' ? undefined : { pid, start: fields[19]!, boot: boot.trim() };
  } catch {
    if (process.platform === 'linux') return undefined;
  }
  try {
    process.kill(pid, 0);
    return { pid, start: '', boot: '' };
  } catch (cause) {
    return (cause as NodeJS.ErrnoException).code === 'EPERM' ? { pid, start: '', boot: '' } : undefined;
  }
}

export async function isStillRunning(process: ProcessIdentity): Promise<boolean> {
  const current = await readProcessIdentity(process.pid);
  return current !== undefined && current.start === process.start && current.boot === process.boot;
}

/** Parses an identity from JSON. Returns undefined for invalid input, such as a partially written file. */
export function parseIdentity(text: string): ProcessIdentity | undefined {
  const { pid, start, boot } = parseRecord(text) ?? {};
  return typeof pid === 'number' ? { pid, start: String(start), boot: String(boot) } : undefined;
}
