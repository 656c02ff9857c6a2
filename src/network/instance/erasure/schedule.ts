import { limits } from '../../../config/limits.ts';
import { WrongExpectedVersion, type EventLog } from '../../../events/event-log.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { SystemStreamPorts } from '../../model/settings/system-stream.ts';
import { creationStream } from '../new-site/events.ts';
import { erasureStreams } from './events.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';

// The schedule is in the log, so that all nodes and the privacy page agree on it. A log of an earlier release has none.

export interface ErasureSchedule {
  /** Null if erasure runs only on request. */
  readonly intervalMs: number | null;
  readonly graceMs: number;
  /** When the schedule was set, or null if it never was. */
  readonly setAt: number | null;
}

const dayMs = 24 * 3_600_000;
const stream = erasureStreams.ErasureScheduled;

/** A copy keeps its positions only if commits are numbered consecutively, which excludes EventStoreDB. */
export const supportsOnlineErasure = (log: EventLog): boolean => log.dense;

const none: ErasureSchedule = { intervalMs: null, graceMs: limits.erasureGraceMsDefault, setAt: null };

export const scheduleSetting = new FollowedSetting({
  stream,
  events: ['ErasureScheduled'],
  initial: none,
  untilLoaded: none,
  fromLast: ({ intervalMs, graceMs }, { time }) => ({ intervalMs, graceMs, setAt: time }),
});

/** A log that was copied into EventStoreDB keeps its schedule, but cannot follow it. */
export const scheduleFor = (log: EventLog, stored: ErasureSchedule): ErasureSchedule => (supportsOnlineErasure(log) ? stored : none);

/** @throws {LogUnavailable} */
export async function readSchedule(log: EventLog): Promise<ErasureSchedule> {
  return scheduleFor(log, (await scheduleSetting.read(log)).value);
}

/** Returns the number of days within which the schedule erases deleted content, or null if it is off. */
export function daysUntilErased({ intervalMs, graceMs }: ErasureSchedule): number | null {
  return intervalMs === null ? null : Math.ceil((intervalMs + graceMs) / dayMs);
}

/** Setting the same schedule again changes nothing, so a deployment script cannot postpone the next run. */
export async function setSchedule(ports: SystemStreamPorts, intervalMs: number | null, graceMs: number): Promise<void> {
  await scheduleSetting.change(ports, (old) =>
    old.setAt !== null && old.intervalMs === intervalMs && old.graceMs === graceMs
      ? []
      : [{ type: 'ErasureScheduled', intervalMs, graceMs }],
  );
}

/** Gives the default schedule to a log that records nothing but its creation. */
export async function scheduleNewLog(log: EventLog, clock: Clock): Promise<void> {
  if (!supportsOnlineErasure(log)) return;
  const tail = await log.tail();
  if (tail !== undefined && (tail.position.commit > 1 || (await log.head(creationStream)) === 'no-stream')) return;
  const event = { type: 'ErasureScheduled', intervalMs: limits.erasureIntervalMsDefault, graceMs: limits.erasureGraceMsDefault } as const;
  await log.append(stream, 'no-stream', { time: clock.now(), events: [event] }).catch((error: unknown) => {
    if (!(error instanceof WrongExpectedVersion)) throw error;
  });
}
