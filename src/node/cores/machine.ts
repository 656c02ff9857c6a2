import cluster from 'node:cluster';
import { availableParallelism } from 'node:os';
import { availableMemory } from '../../platform/machine-memory.ts';

/** Also limit by memory, because a small container on a large machine cannot hold one process per core. */
const bytesPerCore = 500e6;

/** Returns the number of cores that a node can use on this machine. */
export function usableCores(): number {
  // A process manager started this process as a cluster worker, and cluster workers cannot fork workers.
  if (cluster.isWorker) return 1;
  return Math.max(1, Math.floor(Math.min(availableParallelism(), availableMemory() / bytesPerCore)));
}
