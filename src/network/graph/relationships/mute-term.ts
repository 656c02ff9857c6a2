import { isRecord } from '../../../platform/json.ts';

/** `seconds` is the requested duration. `until` is the resulting expiry in milliseconds since the epoch, which differs between retries. */
export interface MuteDuration {
  readonly seconds: number;
  readonly until: number;
}

/** The timing fields of commands that mute or unmute a user or a word. */
export interface MuteTiming {
  /** The duration of a mute. Absent for a permanent mute. */
  readonly term?: MuteDuration;
  /** Set by the expiry job to the `until` that it read. The unmute is ignored if the expiry has changed since. */
  readonly due?: number;
}

const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

/** Returns undefined for malformed input. */
export function parseMuteTiming({ term, due }: Readonly<Record<string, unknown>>): MuteTiming | undefined {
  if (due !== undefined) return isInteger(due) ? { due } : undefined;
  if (term === undefined) return {};
  const { seconds, until } = isRecord(term) ? term : {};
  return isInteger(seconds) && isInteger(until) ? { term: { seconds, until } } : undefined;
}
