import { availableParallelism, totalmem } from 'node:os';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { PerformanceObserver } from 'node:perf_hooks';

/** Sizes in bytes. */
export interface MachineMemory {
  readonly total: number;
  /** The limit of the container. Without one, Node gives undefined, 0 or a huge number, by its version. */
  readonly constrained: number | undefined;
  /** What the objects of one process may take. */
  readonly heap: number;
}

/**
 * For all `gateways` of a node together: an eighth of the machine, since PostgreSQL and garbage need more. None of them gets over a third of its heap.
 */
export function defaultTimelineMemoryMb(gateways = 1, { total, constrained, heap }: MachineMemory = ofThisMachine()): number {
  return Math.floor(Math.min(Math.min(total, constrained || total) / 8, (gateways * heap) / 3) / 1024 ** 2);
}

/**
 * The part of that default which posts may take. A gateway loads them at each start, some 25,000 a second, and PostgreSQL gives its pages until then.
 */
export function defaultPostsMemoryMb(cores = availableParallelism()): number {
  return 128 * Math.max(2, cores);
}

function ofThisMachine(): MachineMemory {
  return { total: totalmem(), constrained: process.constrainedMemory(), heap: getHeapStatistics().heap_size_limit };
}

/**
 * Under load Node collects a large heap every few seconds, however much memory is free. Where there is room, this lets it grow fourfold first.
 * Only once the heap is large, since other flags make the kept compiled code useless. `NODE_OPTIONS` cannot carry them.
 */
export function collectLargeHeapRarely(): void {
  if (ofThisMachine().heap < 2 * 1024 ** 3) return;
  const observer = new PerformanceObserver(() => {
    if (getHeapStatistics().used_heap_size < 150 * 1024 ** 2) return;
    observer.disconnect();
    setFlagsFromString('--heap-growing-percent=300');
    if (process.versions.node.startsWith('26.')) setFlagsFromString('--external-memory-accounted-in-global-limit');
  });
  observer.observe({ type: 'gc' });
}
