import type { EventLog } from '../events/event-log.ts';
import type { Clock } from '../platform/clock.ts';
import { scheduleNewLog } from './instance/erasure/schedule.ts';
import { recordCreation } from './instance/new-site/setting.ts';

/** Writes the defaults of a new site to an empty log. Several nodes can do this at once. */
export async function initializeLog(log: EventLog, clock: Clock): Promise<void> {
  await recordCreation(log, clock);
  await scheduleNewLog(log, clock);
}
