import { WrongExpectedVersion, type EventLog } from '../../../events/event-log.ts';
import type { EventOf } from '../../../events/event-types.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { rewindEvents } from './events.ts';
import { rewindsStream } from '../../../events/ids.ts';

export type RewindCause = EventOf<typeof rewindEvents, 'SiteRewound'>['cause'];

/** Appends even to a log that has lost commits. */
export async function recordRewind(log: EventLog, cause: RewindCause, clock: Pick<Clock, 'now'>): Promise<void> {
  try {
    await log.append(rewindsStream, await log.head(rewindsStream), { time: clock.now(), events: [{ type: 'SiteRewound', cause }] });
  } catch (error) {
    // Another node has just recorded it.
    if (!(error instanceof WrongExpectedVersion)) throw error;
  }
}
