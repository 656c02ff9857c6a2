import { isRecord } from '../../../platform/json.ts';

/** How long a mute lasts. `seconds` is the wish; `until`, in milliseconds since the epoch, is what the gateway made of it at this try. */
export interface MuteDuration {
  readonly seconds: number;
  readonly until: number;
}

/** What commands about muted people and words may say of time. */
export interface MuteTiming {
  /** Of a mute; without one it is for good. */
  readonly term?: MuteDuration;
  /** Of an unmute because time is up: the `until` that was read. A mute that has got another end since then stays. */
  readonly due?: number;
}

const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

/** Undefined if it is malformed. */
export function parseMuteTiming({ term, due }: Readonly<Record<string, unknown>>): MuteTiming | undefined {
  if (due !== undefined) return isInteger(due) ? { due } : undefined;
  if (term === undefined) return {};
  const { seconds, until } = isRecord(term) ? term : {};
  return isInteger(seconds) && isInteger(until) ? { term: { seconds, until } } : undefined;
}
