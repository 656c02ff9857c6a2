import { readFileSync } from 'node:fs';
import { limits } from '../../config/limits.ts';

/** File descriptors reserved for the event log, PostgreSQL and NATS, so that client connections cannot use them all. */
export const filesReserved = 512;

/** Returns `limits.connectionsMax`, or less if the process's file descriptor limit requires it. */
export function connectionCapacity(processLimits: string = readLimits()): number {
  const soft = /^Max open files +(\d+)/m.exec(processLimits)?.[1];
  if (soft === undefined) return limits.connectionsMax;
  const spare = Math.min(filesReserved, Math.floor(Number(soft) / 2));
  return Math.min(limits.connectionsMax, Number(soft) - spare);
}

/** Returns an empty string on systems other than Linux. */
function readLimits(): string {
  try {
    return readFileSync('/proc/self/limits', 'utf8');
  } catch {
    return '';
  }
}
