import type { Writable } from 'node:stream';
import type { Clock } from '../../platform/clock.ts';
import { TimeSlice } from '../live/time-slice.ts';

/**
 * Corks connections until the next tick, so that each one's writes go out in a single system call. System calls are the main cost of
 * delivering a subscription event.
 */
export function createOutbox(clock: Clock) {
  const corked = new Set<Writable>();
  let flushing = false;

  async function flush(): Promise<void> {
    const slice = new TimeSlice(clock);
    // The set can grow during iteration: a connection that is written to again is appended.
    for (const stream of corked) {
      corked.delete(stream);
      stream.uncork();
      const pause = slice.step();
      if (pause !== undefined) await pause;
    }
    flushing = false;
  }

  return {
    hold(stream: Writable): void {
      if (corked.has(stream)) return;
      corked.add(stream);
      stream.cork();
      if (flushing) return;
      flushing = true;
      process.nextTick(() => void flush());
    },
  };
}

export type Outbox = ReturnType<typeof createOutbox>;
