import { setImmediate as nextTurn } from 'node:timers/promises';
import { fc } from '../../support/fast-check.ts';
import { describe, expect, it } from 'vitest';
import { forEachInLanes } from '../../../src/import/sending/lanes.ts';

interface Item {
  readonly user: string;
  readonly number: number;
}

const never = new AbortController().signal;
const userOf = ({ user }: Item): string => user;
/** Creates one item per letter. "aab" gives two items for user a and one for user b. */
const itemsOf = (users: string): Item[] => [...users].map((user, number) => ({ user, number }));

async function* inBatches(items: readonly Item[], size: number, read: (count: number) => void = () => undefined): AsyncGenerator<Item[]> {
  for (let from = 0; from < items.length; from += size) {
    const batch = items.slice(from, from + size);
    read(batch.length);
    yield batch;
  }
}

/** A work function whose calls finish only when the test ends or fails them. */
function heldWork() {
  const running = new Map<number, { end: () => void; fail: (cause: Error) => void }>();
  const started: number[] = [];
  /** Each call is stored in `running` under the number of its first item. */
  const work = (items: readonly Item[]): Promise<void> =>
    new Promise((resolve, reject) => {
      started.push(...items.map(({ number }) => number));
      const { number } = items[0]!;
      const leave = () => running.delete(number);
      running.set(number, { end: () => (leave(), resolve()), fail: (cause) => (leave(), reject(cause)) });
    });
  return { work, running, started };
}

/** Waits two event loop turns, because work that ends in one turn frees its slot in the next. */
async function turn(): Promise<void> {
  for (let turns = 0; turns < 2; turns++) await nextTurn();
}

describe('forEachInLanes', () => {
  it('processes every item once, in ordered batches per user, within the concurrency limits', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.constantFrom('a', 'b', 'c', 'd', 'e'), { maxLength: 300 }),
        fc.record({
          batchSizeMax: fc.integer({ min: 1, max: 4 }),
          inFlightMax: fc.integer({ min: 1, max: 6 }),
          aheadMax: fc.integer({ min: 1, max: 200 }),
        }),
        fc.integer({ min: 1, max: 50 }),
        fc.scheduler(),
        async (users, bounds, batchSize, scheduler) => {
          const items = itemsOf(users.join(''));
          const done: Item[] = [];
          const started: Item[] = [];
          const inFlight = new Set<Item>();
          let read = 0;
          const work = async (batch: readonly Item[]): Promise<void> => {
            const [{ user }] = batch as [Item];
            expect(batch.every((item) => item.user === user)).toBe(true);
            expect(batch.length).toBeLessThanOrEqual(bounds.batchSizeMax);
            expect([...inFlight].some((item) => item.user === user)).toBe(false);
            for (const item of batch) inFlight.add(item);
            started.push(...batch);
            expect(inFlight.size).toBeLessThanOrEqual(bounds.inFlightMax);
            await scheduler.schedule(Promise.resolve());
            for (const item of batch) inFlight.delete(item);
            done.push(...batch);
          };
          const readMore = (count: number): void => {
            // Only the incoming batch may exceed the read-ahead limit.
            expect(read - done.length - inFlight.size).toBeLessThan(bounds.aheadMax);
            read += count;
          };
          const finished = forEachInLanes(inBatches(items, batchSize, readMore), {
            ...bounds,
            batchSizeMax: () => bounds.batchSizeMax,
            keyOf: userOf,
            signal: never,
            work,
          });
          await scheduler.waitFor(finished);
          expect(done.toSorted((a, b) => a.number - b.number)).toEqual(items);
          for (const user of new Set(users)) {
            const numbers = started.filter((item) => item.user === user).map(({ number }) => number);
            expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
          }
        },
      ),
    );
  });

  it('processes every item, however the end of the input interleaves with the end of a task', async () => {
    for (let offset = -8; offset <= 8; offset++) {
      const { work, running, started } = heldWork();
      let endBatches = () => {};
      const ending = new Promise<void>((resolve) => (endBatches = resolve));
      const batches = (async function* () {
        yield itemsOf('aa');
        await ending;
      })();
      const all = forEachInLanes(batches, { keyOf: userOf, batchSizeMax: () => 1, inFlightMax: 1, aheadMax: 10, signal: never, work });
      await turn();
      const ends = [endBatches, () => running.get(0)!.end()];
      const [later, now] = offset < 0 ? ends : ends.toReversed();
      // Delay one of the two by `offset` microtasks.
      const waited = (async () => {
        for (let n = 0; n < Math.abs(offset); n++) await Promise.resolve();
      })();
      void waited.then(later);
      now!();
      await turn();
      expect(started).toEqual([0, 1]);
      let isFinished = false;
      void all.then(() => (isFinished = true));
      await turn();
      expect(isFinished).toBe(false);
      running.get(1)!.end();
      await all;
    }
  });

  it('continues with other users while one is busy, and starts with the longest queue', async () => {
    const { work, running, started } = heldWork();
    const finished = forEachInLanes(inBatches(itemsOf('abbbccd'), 7), {
      keyOf: userOf,
      batchSizeMax: () => 1,
      inFlightMax: 2,
      aheadMax: 100,
      signal: never,
      work,
    });
    await turn();
    expect(started).toEqual([1, 4]);
    running.get(4)!.end();
    await turn();
    // Users a, c and d each have one item left, so any of them may be next.
    expect(started).toHaveLength(3);
    while (running.size > 0) {
      for (const { end } of [...running.values()]) end();
      await turn();
    }
    await finished;
    expect(started.toSorted()).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });

  it('batches a user’s items, and starts their next batch when the previous one has finished', async () => {
    const { work, running, started } = heldWork();
    const finished = forEachInLanes(inBatches(itemsOf('abbbbb'), 6), {
      keyOf: userOf,
      batchSizeMax: () => 3,
      inFlightMax: 5,
      aheadMax: 100,
      signal: never,
      work,
    });
    await turn();
    expect(started).toEqual([1, 2, 3, 0]);
    running.get(0)!.end();
    await turn();
    expect(started).toHaveLength(4);
    running.get(1)!.end();
    await turn();
    expect(started).toEqual([1, 2, 3, 0, 4, 5]);
    for (const { end } of [...running.values()]) end();
    await finished;
  });

  it('starts nothing after a failure, waits for running work, and rethrows the error', async () => {
    const { work, running, started } = heldWork();
    const finished = forEachInLanes(inBatches(itemsOf('abcd'), 2), {
      keyOf: userOf,
      batchSizeMax: () => 1,
      inFlightMax: 2,
      aheadMax: 1,
      signal: never,
      work,
    });
    const outcome = expect(finished).rejects.toThrow('no');
    let ended = false;
    void finished.catch(() => (ended = true));
    await turn();
    running.get(0)!.fail(new Error('no'));
    await turn();
    expect({ started: started.toSorted(), ended }).toEqual({ started: [0, 1], ended: false });
    running.get(1)!.end();
    await outcome;
    expect(started).toHaveLength(2);
  });

  it('starts nothing after an abort, and throws its reason', async () => {
    const { work, running, started } = heldWork();
    const stop = new AbortController();
    const finished = forEachInLanes(inBatches(itemsOf('abc'), 3), {
      keyOf: userOf,
      batchSizeMax: () => 1,
      inFlightMax: 1,
      aheadMax: 9,
      signal: stop.signal,
      work,
    });
    const outcome = expect(finished).rejects.toThrow('enough');
    await turn();
    stop.abort(new Error('enough'));
    running.get(started[0]!)!.end();
    await outcome;
    expect(started).toHaveLength(1);
  });

  it('starts nothing after reading the input fails, and rethrows the error', async () => {
    const { work, running, started } = heldWork();
    async function* broken(): AsyncGenerator<Item[]> {
      yield itemsOf('aab');
      throw new Error('line 4');
    }
    const finished = forEachInLanes(broken(), { keyOf: userOf, batchSizeMax: () => 1, inFlightMax: 1, aheadMax: 9, signal: never, work });
    const outcome = expect(finished).rejects.toThrow('line 4');
    await turn();
    for (const { end } of [...running.values()]) end();
    await outcome;
    expect(started).toEqual([0]);
  });
});
