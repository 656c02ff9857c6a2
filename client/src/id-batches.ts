import { idsPerSubscription, spareSubscriptionsMax } from './limits.ts';

/**
 * Spreads a changing set of ids over subscriptions, and returns the function that replaces the set. `subscribe` returns a function that
 * unsubscribes. A subscription stays open while any of its ids is wanted, so a list that grows does not load its earlier posts again.
 */
export function batchIds(subscribe: (ids: readonly string[]) => () => void): (ids: Iterable<string>) => void {
  let batches: { readonly ids: readonly string[]; readonly stop: () => void }[] = [];
  return (ids) => {
    const wanted = new Set(ids);
    const before = batches;
    batches = before.filter((batch) => batch.ids.some((id) => wanted.has(id)));
    const covered = new Set(batches.flatMap((batch) => batch.ids));
    let missing = [...wanted].filter((id) => !covered.has(id));
    if (batches.length + batchCount(missing.length) > batchCount(wanted.size) + spareSubscriptionsMax)
      [batches, missing] = [[], [...wanted]];
    while (missing.length > 0) {
      const batch = missing.splice(0, idsPerSubscription);
      batches.push({ ids: batch, stop: subscribe(batch) });
    }
    // Stopping comes last, because a socket without subscriptions is closed.
    for (const batch of before) if (!batches.includes(batch)) batch.stop();
  };
}

const batchCount = (ids: number): number => Math.ceil(ids / idsPerSubscription);
