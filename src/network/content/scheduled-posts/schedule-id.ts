import { isTimedId } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';

/** A UUIDv7. The published post gets a new id, because a post's id contains its creation time. */
export type ScheduleId = Branded<string, 'ScheduleId'>;

export function parseScheduleId(text: string): ScheduleId | undefined {
  return isTimedId(text) ? (text as ScheduleId) : undefined;
}
