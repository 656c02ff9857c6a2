import { StarlingError, hasCode } from './error.ts';
import { batchShrinkFactor, idsPerSubscription, spareSubscriptionsMax, watchSubscriptionsMax } from './limits.ts';

interface Batch {
  readonly ids: readonly string[];
  readonly stop: () => void;
  isRefused?: true;
}

/**
 * Spreads a changing set of ids over subscriptions, and returns the function that replaces the set. `subscribe` returns a function that
 * unsubscribes. A subscription stays open while any of its ids is wanted, so a list that grows does not load its earlier posts again.
 * Only the server knows what an id costs, so batches shrink until it accepts them.
 */
export function batchIds(
  subscribe: (ids: readonly string[], onError: (error: unknown) => void) => () => void,
  fail?: (error: unknown) => void,
): (ids: Iterable<string>) => void {
  let batches: Batch[] = [];
  let wanted = new Set<string>();
  let size = idsPerSubscription;
  let refusal: unknown;

  function arrange(): void {
    const needed = Math.ceil(wanted.size / size);
    if (needed > watchSubscriptionsMax) return fail?.(tooCostly(wanted.size, refusal));
    const before = batches;
    batches = before.filter(({ ids, isRefused }) => !isRefused && ids.some((id) => wanted.has(id)));
    const covered = new Set(batches.flatMap((batch) => batch.ids));
    let missing = [...wanted].filter((id) => !covered.has(id));
    if (batches.length + Math.ceil(missing.length / size) > Math.min(needed + spareSubscriptionsMax, watchSubscriptionsMax))
      [batches, missing] = [[], [...wanted]];
    // A socket without subscriptions is closed, and it has no room for both the old and the new ones. So one starts before they stop.
    if (missing.length > 0) start(missing.splice(0, size));
    for (const batch of before) if (!batches.includes(batch)) batch.stop();
    while (missing.length > 0) start(missing.splice(0, size));
  }

  function start(ids: readonly string[]): void {
    const batch: Batch = { ids, stop: subscribe(ids, onError) };
    batches.push(batch);

    function onError(error: unknown): void {
      if (!hasCode(error, 'QUERY_TOO_COMPLEX') || ids.length === 1) return fail?.(error);
      size = Math.min(size, Math.floor(ids.length * batchShrinkFactor));
      refusal = error;
      batch.isRefused = true;
      arrange();
    }
  }

  return (ids) => {
    wanted = new Set(ids);
    arrange();
  };
}

const tooCostly = (count: number, cause: unknown): StarlingError =>
  new StarlingError('QUERY_TOO_COMPLEX', `The document is too complex for ${count} posts. Watch fewer posts or fewer fields.`, { cause });
