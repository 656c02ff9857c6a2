import { readFileSync } from 'node:fs';
import { limits } from '../../config/limits.ts';

/** Files that connections must leave free, where the system allows fewer: the log, PostgreSQL and NATS need some at any time. */
export const filesReserved = 512;

/** How many connections this process can hold: `limits.connectionsMax`, unless the system lets it open fewer files. */
export function connectionsPossible(limitsOfProcess: string = readLimits()): number {
  const soft = /^Max open files +(\d+)/m.exec(limitsOfProcess)?.[1];
  if (soft === undefined) return limits.connectionsMax;
  const spare = Math.min(filesReserved, Math.floor(Number(soft) / 2));
  return Math.min(limits.connectionsMax, Number(soft) - spare);
}

/** Empty where the system is not Linux. */
function readLimits(): string {
  try {
    return readFileSync('/proc/self/limits', 'utf8');
  } catch {
    return '';
  }
}
