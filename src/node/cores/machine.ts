import cluster from 'node:cluster';
import { readFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';

/** A small container on a large machine has no room for many processes. */
const bytesPerCore = 500e6;

/** The cores that a node can make use of here. */
export function coresOfMachine(): number {
  // A process manager has made us a worker, and those can have none.
  if (cluster.isWorker) return 1;
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.max(1, Math.floor(Math.min(availableParallelism(), cpuQuota(readOrEmpty), bytes / bytesPerCore)));
}

/** The cores that the cgroups of this process allow, of version 1 or 2. Node 20 does not look at them. */
export function cpuQuota(read: (path: string) => string): number {
  const quotas = [...read('/proc/self/cgroup').matchAll(/^\d+:([^:]*):(.*)$/gm)].flatMap(([, controllers = '', group = '']) => {
    // The quota of each group above holds too. A container may see its own group as the root.
    const groups = group.split('/').map((_, index, names) => names.slice(0, index + 1).join('/'));
    if (controllers === '') return groups.map((each) => read(`/sys/fs/cgroup${each}/cpu.max`).split(' '));
    if (!controllers.split(',').includes('cpu')) return [];
    return groups.map((each) => ['quota', 'period'].map((name) => read(`/sys/fs/cgroup/cpu${each}/cpu.cfs_${name}_us`)));
  });
  return Math.min(...quotas.map(([quota, period]) => Number(quota) / Number(period)).filter((cores) => cores > 0));
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
