import { limits } from '../../config/limits.ts';
import type { EventLog } from '../../events/event-log.ts';
import { supportsOnlineErasure } from '../../network/instance/erasure/schedule.ts';
import { dueAt, isInFuture, nextRunAt, readErasureState } from '../../network/instance/erasure/state.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import { isReplayLockedSql } from '../../projections/runner/checkpoints.ts';

/** Times are in ISO 8601. */
export interface ErasureStatus {
  /** Null without a schedule. */
  readonly intervalSeconds: number | null;
  readonly graceSeconds: number;
  readonly nextRunAt: string | null;
  readonly runningSince: string | null;
  readonly lastRun: {
    readonly completedAt: string;
    readonly ageSeconds: number;
    readonly deletedBy: string;
    readonly holds: number;
  } | null;
  readonly warnings: readonly string[];
}

interface Ports {
  readonly log: EventLog;
  readonly database: Queryable | undefined;
  readonly clock: Clock;
}

const iso = (time: number): string => new Date(time).toISOString();

/** Returns null if the log cannot be erased online, or is unavailable, which `status` reports separately. */
export async function loadErasureStatus(ports: Ports): Promise<ErasureStatus | null> {
  return supportsOnlineErasure(ports.log) ? readErasureStatus(ports).catch(() => null) : null;
}

export async function readErasureStatus({ log, database, clock }: Ports): Promise<ErasureStatus> {
  const state = await readErasureState(log);
  const { schedule, completed, unfinished } = state;
  const now = clock.now();
  const [due, next] = [dueAt(state, now), nextRunAt(state, now)];
  const isRunning = unfinished?.type === 'ErasureStarted' && (await mayBeLocked(database));

  function findWarnings(): string[] {
    if (unfinished?.type === 'ErasureFailed') return [`the last erasure failed at ${iso(unfinished.time)}: ${unfinished.reason}`];
    if (unfinished && !isRunning) return [`the erasure that began at ${iso(unfinished.time)} was interrupted: run "starling erase" again`];
    if (!isRunning && completed && isInFuture(completed.time, now))
      return [`the last erasure is dated ${iso(completed.time)}, which is in the future: check the clocks, and run "starling erase"`];
    if (isRunning || due === null || now - due <= limits.erasureOverdueMs) return [];
    return [`an erasure has been due since ${iso(due)}: run "starling erase"`];
  }

  return {
    intervalSeconds: schedule.intervalMs === null ? null : schedule.intervalMs / 1000,
    graceSeconds: schedule.graceMs / 1000,
    nextRunAt: next === null ? null : iso(next),
    runningSince: isRunning ? iso(unfinished.time) : null,
    lastRun: completed
      ? {
          completedAt: iso(completed.time),
          ageSeconds: Math.max(0, now - completed.time) / 1000,
          deletedBy: iso(completed.deletedBy),
          holds: completed.holds,
        }
      : null,
    warnings: findWarnings(),
  };
}

async function mayBeLocked(database: Queryable | undefined): Promise<boolean> {
  return database === undefined || (await database.query({ text: `select where ${isReplayLockedSql}` })).length > 0;
}
