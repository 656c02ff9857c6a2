import cluster from 'node:cluster';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { availableMemory } from '../../platform/machine-memory.ts';

/** Also limit by memory, because a small container on a large machine cannot hold one process per core. */
const bytesPerCore = 500e6;

/** Returns the number of cores that a node can use on this machine. */
export function usableCores(): number {
  // A process manager started this process as a cluster worker, and cluster workers cannot fork workers.
  if (cluster.isWorker) return 1;
  return Math.max(1, Math.floor(Math.min(availableParallelism(), cpuQuota(readOrEmpty), availableMemory() / bytesPerCore)));
}

/** Returns the CPU quota of this process's cgroups (v1 or v2), in cores. Node 20 ignores it. */
export function cpuQuota(read: (path: string) => string): number {
  const quotas = [...read('/proc/self/cgroup').matchAll(/^\d+:([^:]*):(.*)$/gm)].flatMap(([, controllers = '', group = '']) => {
    // The quotas of all ancestor groups apply too. A container may see its own group as the root.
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
