import type { NonEmpty } from '../../events/event-log.ts';
import { type LaneBatch, createLaneQueue } from './lane-queue.ts';

export interface LaneOptions<T, K> {
  /** Items with the same key are processed in order. */
  readonly keyOf: (item: T) => K;
  /** The maximum number of items per call to `work`. Evaluated for each batch. */
  readonly batchSizeMax: () => number;
  /** The concurrency limit in items, across all keys. */
  readonly inFlightMax: number;
  /** How many items to read ahead to find idle keys. May be exceeded by one input batch. */
  readonly aheadMax: number;
  readonly signal: AbortSignal;
  /** Processes a batch of items with the same key. */
  readonly work: (items: NonEmpty<T>) => Promise<void>;
}

/**
 * Processes items concurrently across keys, and in sequential batches within each key. Items queued behind a busy key do not count toward
 * the concurrency limit. After a failure or an abort, it starts nothing new, waits for running batches, and then throws.
 */
export async function forEachInLanes<T, K>(batches: AsyncIterable<readonly T[]>, options: LaneOptions<T, K>): Promise<void> {
  const { batchSizeMax, inFlightMax, aheadMax, signal, work } = options;
  const queue = createLaneQueue(options.keyOf);
  let running = 0;
  let isDispatchScheduled = false;
  let failed: { readonly cause: unknown } | undefined;
  let wake = () => {};

  const stopped = () => failed !== undefined || signal.aborted;

  const dispatch = (): void => {
    while (running < inFlightMax && !stopped()) {
      const laneBatch = queue.take(Math.min(batchSizeMax(), inFlightMax - running));
      if (laneBatch === undefined) return;
      running += laneBatch.items.length;
      work(laneBatch.items).then(
        () => onFinished(laneBatch),
        (cause: unknown) => {
          failed ??= { cause };
          onFinished(laneBatch);
        },
      );
    }
  };

  const onFinished = (laneBatch: LaneBatch<T>): void => {
    running -= laneBatch.items.length;
    queue.end(laneBatch);
    if (isDispatchScheduled) return;
    isDispatchScheduled = true;
    // Deferring lets all batches that finish in this tick free their slots, so the next batch can be large. It also yields to the event
    // loop, because work without I/O, such as a repeated command, would otherwise starve it.
    setImmediate(() => {
      isDispatchScheduled = false;
      dispatch();
      wake();
    });
  };

  const until = async (condition: () => boolean): Promise<void> => {
    while (!condition()) await new Promise<void>((resolve) => (wake = resolve));
  };

  try {
    for await (const batch of batches) {
      if (stopped()) break;
      for (const item of batch) queue.add(item);
      dispatch();
      await until(() => queue.waiting() < aheadMax || stopped());
    }
    await until(() => queue.waiting() === 0 || stopped());
  } catch (cause) {
    failed ??= { cause };
  }
  await until(() => running === 0);
  if (failed) throw failed.cause;
  signal.throwIfAborted();
}
