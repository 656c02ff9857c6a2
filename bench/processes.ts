import { readFileSync, readdirSync } from 'node:fs';

// Reads Linux's process table. The reads are synchronous, so that they describe one moment and also work in an exit handler.

export interface ProcessInfo {
  readonly pid: number;
  readonly parent: number;
  readonly name: string;
  /** Unlike a pid, this is never reused. */
  readonly identity: string;
  /** The process has exited, but its parent has not waited for it yet. */
  readonly isZombie: boolean;
  /** The user and system time of all its threads. */
  readonly cpuSeconds: number;
  readonly exitedChildrenCpuSeconds: number;
}

/** The resolution of CPU times. */
export const tickSeconds = 0.01;

export function listProcesses(): readonly ProcessInfo[] {
  return readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? (readProcess(Number(name)) ?? []) : []));
}

/** Lists parents before their children. */
export function descendantsOf(pid: number, all = listProcesses()): readonly ProcessInfo[] {
  return all.filter(({ parent }) => parent === pid).flatMap((child) => [child, ...descendantsOf(child.pid, all)]);
}

/** Returns undefined if the process is gone. */
export function readProcess(pid: number): ProcessInfo | undefined {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return undefined;
  }
  // See proc_pid_stat(5). The name is in parentheses, and may contain spaces.
  const nameEnd = stat.lastIndexOf(')');
  const fields = stat.slice(nameEnd + 2).split(' ');
  const secondsAt = (index: number) => (Number(fields[index]) + Number(fields[index + 1])) * tickSeconds;
  return {
    pid,
    parent: Number(fields[1]),
    name: stat.slice(stat.indexOf('(') + 1, nameEnd),
    identity: `${pid}@${fields[19]}`,
    isZombie: fields[0] === 'Z',
    cpuSeconds: secondsAt(11),
    exitedChildrenCpuSeconds: secondsAt(13),
  };
}
