import type { Clock } from '../../src/platform/clock.ts';
import { timersOf } from '../support/timers.ts';

/** A virtual clock. All pending promises run before it advances to the next timer. */
export interface SimulatedClock extends Clock {
  /** Fires timers in order until `done` returns true. Returns false if `ms` elapses first, or no timers remain. */
  runUntil(done: () => boolean, ms: number): Promise<boolean>;
  /** Advances by `ms`, firing the timers that become due. */
  advance(ms: number): Promise<void>;
}

interface Sleeper {
  readonly wakeAt: number;
  readonly order: number;
  readonly wake: () => void;
}

export function createSimulatedClock(startMs = Date.UTC(2030, 0, 1)): SimulatedClock {
  let now = startMs;
  let order = 0;
  let sleepers: Sleeper[] = [];

  // The microtask queue is drained before the next macrotask.
  const settle = () => new Promise<void>((resolve) => setImmediate(resolve));

  function takeNext(before: number): Sleeper | undefined {
    let next: Sleeper | undefined;
    for (const each of sleepers) {
      if (next === undefined || each.wakeAt < next.wakeAt || (each.wakeAt === next.wakeAt && each.order < next.order)) next = each;
    }
    if (next === undefined || next.wakeAt > before) return undefined;
    sleepers = sleepers.filter((each) => each !== next);
    return next;
  }

  async function runUntil(done: () => boolean, ms: number): Promise<boolean> {
    const end = now + ms;
    await settle();
    while (!done()) {
      const next = takeNext(end);
      if (next === undefined) {
        now = end;
        return false;
      }
      now = Math.max(now, next.wakeAt);
      next.wake();
      await settle();
    }
    return true;
  }

  const sleep: Clock['sleep'] = (ms, signal) =>
    new Promise((resolve) => {
      if (signal?.aborted) return resolve();
      const cancel = () => {
        sleepers = sleepers.filter((each) => each !== sleeper);
        resolve();
      };
      const wake = () => {
        signal?.removeEventListener('abort', cancel);
        resolve();
      };
      const sleeper: Sleeper = { wakeAt: now + Math.max(0, ms), order: order++, wake };
      sleepers.push(sleeper);
      signal?.addEventListener('abort', cancel, { once: true });
    });

  return {
    // Whole milliseconds, like `Date.now`.
    now: () => Math.floor(now),
    monotonicMs: () => now,
    sleep,
    after: timersOf(sleep),
    runUntil,
    advance: async (ms) => {
      await runUntil(() => false, ms);
    },
  };
}
