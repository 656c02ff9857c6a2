import type { Writable } from 'node:stream';
import type { Clock } from '../../platform/clock.ts';
import { TimeSlice } from '../live/time-slice.ts';

/**
 * Holds back what is written to a connection until the turn of the event loop is over. So all of it leaves in one system call, and system calls are most
 * of what a push costs.
 */
export function createOutbox(clock: Clock) {
  const held = new Set<Writable>();
  let sending = false;

  async function send(): Promise<void> {
    const slice = new TimeSlice(clock);
    // The set may grow while it is sent: a connection that is written to again stands at its end.
    for (const stream of held) {
      held.delete(stream);
      stream.uncork();
      const pause = slice.step();
      if (pause !== undefined) await pause;
    }
    sending = false;
  }

  return {
    hold(stream: Writable): void {
      if (held.has(stream)) return;
      held.add(stream);
      stream.cork();
      if (sending) return;
      sending = true;
      process.nextTick(() => void send());
    },
  };
}

export type Outbox = ReturnType<typeof createOutbox>;
