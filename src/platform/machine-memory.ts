import { availableParallelism, totalmem } from 'node:os';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { PerformanceObserver } from 'node:perf_hooks';

/** Sizes in bytes. */
export interface MachineMemory {
  readonly total: number;
  /** The container's memory limit. If there is no limit, Node returns undefined, 0 or a huge number, depending on its version. */
  readonly constrained: number | undefined;
  /** The heap limit of one process. */
  readonly heap: number;
}

/** Caches and buffers have their standard size on a machine with this much memory. */
const fullSizeBytes = 2e9;
/** What Node and PostgreSQL need whatever the size of their caches. */
const fixedBytes = 256e6;
const scaleMin = 1 / 8;

/** The memory of the machine, or of the container if that is less. */
export function availableMemory({ total, constrained }: MachineMemory = readMachineMemory()): number {
  return Math.min(total, constrained || total);
}

/** The factor by which caches and buffers shrink on this machine, from about a seventh with 512 MB to 1 with 2 GB. */
export function memoryScale(machine?: MachineMemory): number {
  return Math.max(scaleMin, Math.min(1, (availableMemory(machine) - fixedBytes) / (fullSizeBytes - fixedBytes)));
}

/** Shrinks the size of a buffer or a pool on a small machine. */
export const scaledToMemory = (size: number): number => Math.ceil(size * memoryScale());

/** A gateway's caches at their standard size take at most a third of this heap limit. */
const heapPerCacheScale = 640e6;
/** Larger caches would lengthen the pauses of the garbage collector. */
const cacheScaleMax = 6;

/**
 * The factor by which a gateway's caches shrink or grow. They have their standard size with 2 GB for each gateway, and a node runs up to one
 * gateway for every two cores.
 */
export function cacheScale(machine: MachineMemory = readMachineMemory(), cores = availableParallelism()): number {
  const perGateway = availableMemory(machine) / Math.ceil(cores / 2);
  const growth = Math.min(perGateway / fullSizeBytes, machine.heap / heapPerCacheScale, cacheScaleMax);
  return memoryScale(machine) * Math.max(1, growth);
}

/** Scales the standard size of one of a gateway's caches to this machine. */
export const scaledCacheSize = (size: number): number => Math.ceil(size * cacheScale());

/**
 * The default timeline memory for all of a node's gateways combined. It is an eighth of the machine's memory, which leaves room for
 * PostgreSQL and uncollected garbage, and at most a third of each gateway's heap limit.
 */
export function defaultTimelineMemoryMb(gateways = 1, machine: MachineMemory = readMachineMemory()): number {
  return Math.floor(Math.min(availableMemory(machine) / 8, (gateways * machine.heap) / 3) / 1024 ** 2);
}

/**
 * The part of the default timeline memory that posts may use. This bounds the warm-up time: a gateway loads about 25,000 posts per second
 * at startup, and serves timelines from PostgreSQL until it has finished.
 */
export function defaultPostsMemoryMb(cores = availableParallelism()): number {
  return 128 * Math.max(2, cores);
}

function readMachineMemory(): MachineMemory {
  return { total: totalmem(), constrained: process.constrainedMemory(), heap: getHeapStatistics().heap_size_limit };
}

/**
 * Under load, Node collects a large heap every few seconds regardless of free memory. If the heap limit allows it, this lets the heap grow
 * fourfold between collections.
 * The flags are set only once the heap is large, because changing V8 flags invalidates the compile cache. `NODE_OPTIONS` does not accept
 * them.
 */
export function collectLargeHeapRarely(): void {
  if (readMachineMemory().heap < 2 * 1024 ** 3) return;
  const observer = new PerformanceObserver(() => {
    if (getHeapStatistics().used_heap_size < 150 * 1024 ** 2) return;
    observer.disconnect();
    setFlagsFromString('--heap-growing-percent=300');
    if (process.versions.node.startsWith('26.')) setFlagsFromString('--external-memory-accounted-in-global-limit');
  });
  observer.observe({ type: 'gc' });
}
