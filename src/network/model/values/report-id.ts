import type { Branded } from '../../../platform/branded.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Random } from '../../../platform/random.ts';
import { isTimedId, newTimedId } from '../../../events/ids.ts';

/** A UUIDv7. Operators use it to refer to a report. */
export type ReportId = Branded<string, 'ReportId'>;

export function parseReportId(text: string): ReportId | undefined {
  return isTimedId(text) ? (text as ReportId) : undefined;
}

export function newReportId(clock: Clock, random: Random): ReportId {
  return newTimedId(clock, random) as ReportId;
}
