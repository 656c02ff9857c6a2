import type { Clock } from '../../src/platform/clock.ts';

export interface ManualClock extends Clock {
  /** Advances time. Timers fire in order, and the work that each one starts runs before the next fires. */
  advance(ms: number): Promise<void>;
  /** The number of pending timers. */
  sleepers(): number;
}

/** Creates a clock that moves only when the test advances it. */
export function createManualClock(startAt = 1_700_000_000_000): ManualClock {
  let now = 0;
  const sleeping = new Set<{ dueAt: number; wake: () => void }>();
  // Waits for one event loop iteration, which drains the microtask queue.
  const settle = () => new Promise<void>((resolve) => void setImmediate(resolve));
  return {
    now: () => startAt + now,
    monotonicMs: () => now,
    sleep: (ms, signal) =>
      new Promise((resolve) => {
        if (signal?.aborted) return resolve();
        const sleeper = {
          dueAt: now + ms,
          wake: () => {
            sleeping.delete(sleeper);
            signal?.removeEventListener('abort', sleeper.wake);
            resolve();
          },
        };
        sleeping.add(sleeper);
        signal?.addEventListener('abort', sleeper.wake, { once: true });
      }),
    after(ms, work) {
      const sleeper = {
        dueAt: now + ms,
        wake: () => {
          sleeping.delete(sleeper);
          work();
        },
      };
      sleeping.add(sleeper);
      return () => sleeping.delete(sleeper);
    },
    async advance(ms) {
      const end = now + ms;
      await settle();
      for (;;) {
        const next = [...sleeping].filter((sleeper) => sleeper.dueAt <= end).toSorted((a, b) => a.dueAt - b.dueAt)[0];
        if (next === undefined) break;
        now = Math.max(now, next.dueAt);
        next.wake();
        await settle();
      }
      now = end;
    },
    sleepers: () => sleeping.size,
  };
}
