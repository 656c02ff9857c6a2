import { exponentialBackoffMs } from '../../../platform/backoff.ts';
import { limits } from '../../../config/limits.ts';
import type { EventLog } from '../../../events/event-log.ts';
import { erasureStreams, type ErasureCompleted, type ErasureFailed, type ErasureStarted } from './events.ts';
import { readSchedule, type ErasureSchedule } from './schedule.ts';
import { SiteSetting } from '../../model/settings/site-setting.ts';

type Recorded<Event> = (Event & { readonly commit: number; readonly time: number }) | undefined;

export const lastAttempt = new SiteSetting({
  stream: erasureStreams.ErasureStarted,
  events: ['ErasureStarted', 'ErasureFailed'],
  initial: undefined as Recorded<ErasureStarted | ErasureFailed>,
  fromLast: (event, commit) => ({ ...event, ...commit }),
});

export const lastCompletion = new SiteSetting({
  stream: erasureStreams.ErasureCompleted,
  events: ['ErasureCompleted'],
  initial: undefined as Recorded<ErasureCompleted>,
  fromLast: (event, commit) => ({ ...event, ...commit }),
});

export interface ErasureState {
  readonly schedule: ErasureSchedule;
  readonly completed: Recorded<ErasureCompleted>;
  /** The latest run, if it is still running, has failed or was killed. */
  readonly unfinished: Recorded<ErasureStarted | ErasureFailed>;
}

/** @throws {LogUnavailable} */
export async function readErasureState(log: EventLog): Promise<ErasureState> {
  const [schedule, { value: attempt }, { value: completed }] = await Promise.all([
    readSchedule(log),
    lastAttempt.read(log),
    lastCompletion.read(log),
  ]);
  return { schedule, completed, unfinished: attempt && attempt.commit > (completed?.commit ?? 0) ? attempt : undefined };
}

/** Whether a stored time was recorded by a clock that was ahead. Such a time must not postpone anything. */
export const isInFuture = (time: number, now: number): boolean => time > now + limits.erasureClockSkewMsMax;

/** Returns the time at which the schedule requires a run, or null without a schedule. */
export function dueAt({ schedule: { intervalMs, graceMs, setAt }, completed }: ErasureState, now: number): number | null {
  if (intervalMs === null || setAt === null) return null;
  if (isInFuture(completed?.time ?? setAt, now)) return now;
  // A manual run with a longer grace period has left content that the schedule promises to erase.
  const lastRunAt = completed ? Math.min(completed.time, completed.deletedBy + graceMs) : 0;
  return Math.max(isInFuture(setAt, now) ? 0 : setAt, lastRunAt) + intervalMs;
}

/** Like `dueAt`, but backs off after failures. That includes crashes, so a run that kills its node cannot cause a restart loop. */
export function nextRunAt(state: ErasureState, now: number): number | null {
  const [due, { unfinished }] = [dueAt(state, now), state];
  if (due === null || unfinished === undefined || isInFuture(unfinished.time, now)) return due;
  return Math.max(due, unfinished.time + exponentialBackoffMs(unfinished.attempt, limits.erasureBackoffMsMin, limits.erasureBackoffMsMax));
}
