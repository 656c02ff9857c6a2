import type { Projection } from '../projection.ts';
import type { Clock } from '../../platform/clock.ts';

// Under load, batches of a few milliseconds cost far less than a transaction for each commit: so a projection rests after a batch, and the next one
// gathers. What comes after a rest is not delayed.

/** People do not notice such a delay. */
const usualRestMs: NonNullable<Projection['restMs']> = { min: 3, max: 25 };

/** A larger batch than this for each millisecond of the rest makes it longer: among a hundred, an event costs a third less than among thirty. */
const eventsPerRestMs = 2;

/** The same while a request may wait for the rows: only an import or a catch-up has as many events. */
const eventsPerRestMsAwaited = 16;

/** By the size of the batch, since the time that it took depends on everything else that the machine does. */
export function pauseMsAfter({ restMs = usualRestMs }: Pick<Projection, 'restMs'>, eventsOfBatch: number, isAwaited: boolean): number {
  if (!isAwaited && restMs.unawaited !== undefined) return restMs.unawaited;
  const eventsPerMs = isAwaited ? eventsPerRestMsAwaited : eventsPerRestMs;
  return Math.min(restMs.max, Math.max(restMs.min, eventsOfBatch / eventsPerMs));
}

/** In steps as long as the shortest rest. `ms` is asked again after each: a request may have come that waits for the rows. */
export async function rest({ restMs = usualRestMs }: Pick<Projection, 'restMs'>, clock: Clock, ms: () => number, until: AbortSignal) {
  for (let restedMs = 0; restedMs < ms() && !until.aborted; restedMs += restMs.min) await clock.sleep(restMs.min, until);
}

/** First and longest pause before a database or a log that is away is tried again. */
const retryMs = 50;
const retryMaxMs = 500;

/** `failures`: in a row. */
export function retryMsAfter(failures: number): number {
  return Math.min(retryMs * 2 ** failures, retryMaxMs);
}
