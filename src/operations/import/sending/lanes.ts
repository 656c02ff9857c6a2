import type { NonEmpty } from '../../../events/event-log.ts';
import { type LaneBatch, createLaneQueue } from './lane-queue.ts';

export interface LaneOptions<T, K> {
  /** Items with the same key are begun in their order. */
  readonly keyOf: (item: T) => K;
  /** Items with the same key that are begun together; the next ones when all of these have ended. Asked for each lane batch. */
  readonly togetherMax: () => number;
  /** Items at work at the same time, over all keys. */
  readonly inFlightMax: number;
  /** Items that are read ahead, in search of keys that are free; a whole batch may go beyond it. */
  readonly aheadMax: number;
  readonly signal: AbortSignal;
  /** Works on items with the same key, in their order. */
  readonly work: (items: NonEmpty<T>) => Promise<void>;
}

/**
 * Works on the items of all batches, many at once. Those of one key come in lane batches, one lane batch after the other: they can share work,
 * and what waits behind a lane batch holds no place in which another key could go on.
 * After the first failure, or when `signal` aborts, nothing is begun any more. What runs is awaited, then the failure is thrown.
 */
export async function forEachInLanes<T, K>(batches: AsyncIterable<readonly T[]>, options: LaneOptions<T, K>): Promise<void> {
  const { togetherMax, inFlightMax, aheadMax, signal, work } = options;
  const queue = createLaneQueue(options.keyOf);
  let running = 0;
  let beginning = false;
  let failed: { readonly cause: unknown } | undefined;
  let wake = () => {};

  const stopped = () => failed !== undefined || signal.aborted;

  const begin = (): void => {
    while (running < inFlightMax && !stopped()) {
      const laneBatch = queue.take(Math.min(togetherMax(), inFlightMax - running));
      if (laneBatch === undefined) return;
      running += laneBatch.items.length;
      work(laneBatch.items).then(
        () => ended(laneBatch),
        (cause: unknown) => {
          failed ??= { cause };
          ended(laneBatch);
        },
      );
    }
  };

  const ended = (laneBatch: LaneBatch<T>): void => {
    running -= laneBatch.items.length;
    queue.end(laneBatch);
    if (beginning) return;
    beginning = true;
    // Only after all that end in this moment: they make room for a large lane batch. And only when others had their turn: what needs no disk,
    // such as a command that was carried out before, ends without ever waiting.
    setImmediate(() => {
      beginning = false;
      begin();
      wake();
    });
  };

  const until = async (holds: () => boolean): Promise<void> => {
    while (!holds()) await new Promise<void>((resolve) => (wake = resolve));
  };

  try {
    for await (const batch of batches) {
      if (stopped()) break;
      for (const item of batch) queue.add(item);
      begin();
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
