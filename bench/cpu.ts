import { descendantsOf, listProcesses } from './processes.ts';

/** The part of `cpuSecondsOf(pid)` that PostgreSQL has used. */
export function postgresCpuSecondsOf(pid: number): number {
  const own = descendantsOf(pid).filter(({ name }) => name === 'postgres');
  return own.reduce((sum, { cpuSeconds, exitedChildrenCpuSeconds }) => sum + cpuSeconds + exitedChildrenCpuSeconds, 0);
}

/** The total user and system CPU time of these processes and their descendants, including those that have exited, in seconds. */
export function cpuSecondsOf(...pids: readonly number[]): number {
  const all = listProcesses();
  return all
    .filter(({ pid }) => pids.includes(pid))
    .flatMap((root) => [root, ...descendantsOf(root.pid, all)])
    .reduce((sum, { cpuSeconds, exitedChildrenCpuSeconds }) => sum + cpuSeconds + exitedChildrenCpuSeconds, 0);
}
