import type { Clock } from '../../src/platform/clock.ts';

/** Implements a test clock's `after` in terms of its `sleep`. */
export function timersOf(sleep: Clock['sleep']): Clock['after'] {
  return (ms, work) => {
    const cancelled = new AbortController();
    void sleep(ms, cancelled.signal).then(() => {
      if (!cancelled.signal.aborted) work();
    });
    return () => cancelled.abort();
  };
}
