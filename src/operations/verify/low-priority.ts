import { realpath } from 'node:fs/promises';
import { cpus } from 'node:os';
import { join } from 'node:path';
import type { Clock } from '../../platform/clock.ts';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { lowerPriority, lowerSessionPriority, useIdleTime } from '../../platform/disk/process-priority.ts';
import { createPauser, createMachineThrottle, type Throttle } from '../../platform/throttle.ts';
import type { Database, Queryable } from '../../projections/postgres/database.ts';
import type { System } from './verify-system.ts';

/** A shorter log is verified in seconds, but would take ten times as long at low priority on a busy machine. */
const commitsMin = 10_000;

/**
 * Lowers the CPU priority of this process and of its backends in the embedded PostgreSQL, so that a node on this machine goes first. Also
 * throttles verify while the machine is saturated.
 */
export async function withLowPriority(system: System, dataDirectory: string, clock: Clock): Promise<System> {
  const { log, database } = system;
  if (((await log.tail())?.position.commit ?? 0) < commitsMin) return system;
  await lowerPriority(process.pid);
  const cluster = join(dataDirectory, postgresFolder, 'cluster');
  return {
    ...system,
    database: database && withLowPriorityBackends(database, cluster),
    pauseIfDue: createPauser(createLocalThrottle(clock), clock),
  };
}

export function createLocalThrottle(clock: Clock, pauseMax?: number): Throttle {
  return createMachineThrottle(clock, { idleMs: () => totalCpuTime('idle'), normalMs: () => totalCpuTime('user') }, pauseMax);
}

/** `user` excludes time spent at low priority. */
function totalCpuTime(kind: 'idle' | 'user'): number {
  return cpus().reduce((sum, { times }) => sum + times[kind], 0);
}

/**
 * Lowers the priority of the PostgreSQL backends that serve this pool, but only if they belong to the server in the `cluster` directory.
 */
export function withLowPriorityBackends(database: Database, cluster: string): Database {
  const lowered = new Set<number>();
  const transaction: Database['transaction'] = (settings, work) =>
    database.transaction(settings, async (db) => {
      await lowerBackend(db, cluster, lowered);
      return work(db);
    });
  return { ...database, transaction };
}

async function lowerBackend(db: Queryable, cluster: string, lowered: Set<number>): Promise<void> {
  const { pid } = (await db.query<{ pid: number }>({ text: 'select pg_backend_pid() as pid' }))[0]!;
  // If the server is in another container or on another machine, this pid belongs to an unrelated process.
  const [found, own] = await Promise.all([`/proc/${pid}/cwd`, cluster].map((path) => realpath(path).catch(() => undefined)));
  if (own === undefined || found !== own) return;
  // `useIdleTime` runs only once per backend, because spawning a program briefly blocks a large process.
  await (lowered.has(pid) ? lowerSessionPriority(pid) : useIdleTime(pid));
  lowered.add(pid);
}
