import { readFile } from 'node:fs/promises';
import { parseRecord } from '../json.ts';

/** Tells a process from a later one with the same pid, by its start and the boot of the machine. */
export interface ProcessIdentity {
  readonly pid: number;
  readonly start: string;
  readonly boot: string;
}

/** Undefined when there is no such process. Without /proc only the pid is known. */
export async function identityOf(pid: number): Promise<ProcessIdentity | undefined> {
  try {
    const [stat, boot] = await Promise.all([readFile(`/proc/${pid}/stat`, 'utf8'), readFile('/proc/sys/kernel/random/boot_id', 'utf8')]);
    // The second field is the name in brackets, which may have spaces and brackets itself. The third is the state, the 22nd the start.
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

export async function stillRuns(process: ProcessIdentity): Promise<boolean> {
  const now = await identityOf(process.pid);
  return now !== undefined && now.start === process.start && now.boot === process.boot;
}

/** Reads the JSON of an identity. Undefined for anything else, such as a file that was being written. */
export function parseIdentity(text: string): ProcessIdentity | undefined {
  const { pid, start, boot } = parseRecord(text) ?? {};
  return typeof pid === 'number' ? { pid, start: String(start), boot: String(boot) } : undefined;
}
