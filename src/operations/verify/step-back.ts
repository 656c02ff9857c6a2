import { realpath } from 'node:fs/promises';
import { cpus } from 'node:os';
import { join } from 'node:path';
import type { Clock } from '../../platform/clock.ts';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { lowerPriority, lowerSession, useIdleTime } from '../../platform/disk/process-priority.ts';
import { createPauser, createMachineThrottle } from '../../platform/throttle.ts';
import type { Throttle } from '../../platform/throttle.ts';
import type { Database, Session } from '../../projections/postgres/database.ts';
import type { System } from './verify-system.ts';

/** A shorter log is done in seconds, and would take ten times as long on a busy machine. */
const commitsMin = 10_000;

/**
 * Lets a node on this machine have the CPU first: before this process, and before those that work for it in the PostgreSQL of the data directory.
 * While the machine is full, verify also rests.
 */
export async function stepBack(system: System, dataDirectory: string, clock: Clock): Promise<System> {
  const { log, database } = system;
  if (((await log.tail())?.position.commit ?? 0) < commitsMin) return system;
  await lowerPriority(process.pid);
  const cluster = join(dataDirectory, postgresFolder, 'cluster');
  return {
    ...system,
    database: database && withLowBackends(database, cluster),
    pauseIfDue: createPauser(throttleOfThisMachine(clock), clock),
  };
}

export function throttleOfThisMachine(clock: Clock, restMax?: number): Throttle {
  return createMachineThrottle(clock, { idleMs: () => timeOfCores('idle'), usualMs: () => timeOfCores('user') }, restMax);
}

/** `user` leaves out what runs at low priority. */
function timeOfCores(kind: 'idle' | 'user'): number {
  return cpus().reduce((sum, { times }) => sum + times[kind], 0);
}

/** `cluster`: the files of the one server whose processes may be touched. */
export function withLowBackends(database: Database, cluster: string): Database {
  const lowered = new Set<number>();
  const transaction: Database['transaction'] = (settings, work) =>
    database.transaction(settings, async (session) => {
      await lowerBackend(session, cluster, lowered);
      return work(session);
    });
  return { ...database, transaction };
}

async function lowerBackend(session: Session, cluster: string, lowered: Set<number>): Promise<void> {
  const { pid } = (await session.query<{ pid: number }>({ text: 'select pg_backend_pid() as pid' }))[0]!;
  // The number means another process here, if the server is in another container or on another machine.
  const [found, own] = await Promise.all([`/proc/${pid}/cwd`, cluster].map((path) => realpath(path).catch(() => undefined)));
  if (own === undefined || found !== own) return;
  // Once, since to start a program holds a large process up for a moment.
  await (lowered.has(pid) ? lowerSession(pid) : useIdleTime(pid));
  lowered.add(pid);
}
