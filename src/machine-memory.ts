import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';

/** In bytes. */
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

function ofThisMachine(): MachineMemory {
  return { total: totalmem(), constrained: process.constrainedMemory(), heap: getHeapStatistics().heap_size_limit };
}
