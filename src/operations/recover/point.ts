import { UsageError } from '../../config/usage-error.ts';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { parsePosition, type Position } from '../../events/position.ts';
import { commitNumberOf, Cursors } from '../../network/integration/event-feed/cursor.ts';
import { FeedError } from '../../network/integration/event-feed/feed-error.ts';

/** The value of `--until`. A time is in milliseconds since the epoch, and is infinite for the end of the log. */
export type Until = { readonly time: number } | { readonly position: Position } | { readonly eventId: string };

/** The recovered log ends before the first commit that exceeds either bound. Commit times can decrease, so later ones may not exceed it. */
export interface Bounds {
  readonly commit: number;
  readonly time: number;
}

export const untilForms =
  'a time with its zone, such as 2026-12-24T18:30:00Z or "2026-12-24 19:30+01:00", a log position, an event id, or "end"';

const timePattern = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|UTC|[+-]\d\d(?::?\d\d)?)?$/;

/** @throws {UsageError} */
export function parseUntil(text: string, now: number): Until {
  if (text === 'end') return { time: Infinity };
  const position = parsePosition(text);
  if (position) return { position };
  if (/^[\da-f]{36}$/.test(text)) return { eventId: text };

  const [, day, clock, zone] = timePattern.exec(text.toUpperCase()) ?? [];
  if (day === undefined) throw new UsageError(`--until: expected ${untilForms}`);
  if (zone === undefined) throw new UsageError(`--until: "${text}" has no time zone: append Z for UTC, or an offset such as +01:00`);
  const offset = /^[ZU]/.test(zone) ? 'Z' : `${zone.slice(0, 3)}:${zone.length > 3 ? zone.slice(-2) : '00'}`;
  const time = Date.parse(`${day}T${clock}${offset}`);
  // `Date` reads February 30 as a day in March.
  if (Number.isNaN(time) || !new Date(day).toISOString().startsWith(day))
    throw new UsageError(`--until: "${text}" is not a valid date and time`);
  if (time > now) throw new UsageError(`--until: ${new Date(time).toISOString()} is in the future: check the time zone, or use "end"`);
  return { time };
}

/**
 * `logId` is the id in the source's positions. It differs from `log.id` if the log was unpacked from a backup.
 * @throws {UsageError}
 */
export async function resolveBounds(until: Until, log: EventLog, logId: string): Promise<Bounds> {
  if ('time' in until) return { commit: Infinity, time: until.time };
  if ('position' in until) {
    const { position } = until;
    if (position.logId !== logId) throw new UsageError('--until: this position belongs to another event log: use a time or an event id');
    if (position.commit > 0 && (await log.commitAt({ ...position, logId: log.id })) === undefined)
      throw new UsageError('--until: the source ends before this position: use a later backup, or "end"');
    return { commit: position.commit, time: Infinity };
  }
  try {
    return { commit: commitNumberOf(await new Cursors(log).resolve(until.eventId)), time: Infinity };
  } catch (error) {
    throw error instanceof FeedError ? new UsageError('--until: the source has no event with this id: see "starling events"') : error;
  }
}

export function exceeds({ commit, time }: RecordedCommit, bounds: Bounds): boolean {
  return commit > bounds.commit || time > bounds.time;
}
