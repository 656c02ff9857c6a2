import type { Clock } from '../../src/platform/clock.ts';

/** `after` of a test clock, made from its `sleep`. */
export function timersOf(sleep: Clock['sleep']): Clock['after'] {
  return (ms, work) => {
    const cancelled = new AbortController();
    void sleep(ms, cancelled.signal).then(() => {
      if (!cancelled.signal.aborted) work();
    });
    return () => cancelled.abort();
  };
}
