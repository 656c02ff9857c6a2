import type { Clock } from '../platform/clock.ts';
import type { ProjectionName } from '../projections/projection.ts';
import type { CaughtUp } from '../projections/runner/caught-up.ts';
import { waitersSubject } from '../transport/subjects.ts';
import type { Stop, Transport } from '../transport/transport.ts';

// A projection uses larger, cheaper batches while nobody is waiting for it. It may run in another process or on another node, so waiters
// announce themselves. A lost announcement only delays a waiter until the next one.

interface Ports {
  readonly transport: Transport;
  readonly space: string;
  readonly clock: Clock;
}

const announceEveryMs = 25;
const announcementTtlMs = 2 * announceEveryMs;

/** Wraps `caughtUp` so that it announces its waiters for as long as they wait. */
export function announceWaiters(caughtUp: CaughtUp, { transport, space, clock }: Ports): CaughtUp {
  const cancelTimers = new Map<ProjectionName, () => void>();

  function announce(name: ProjectionName): void {
    if (cancelTimers.has(name) || caughtUp.runsHere(name) || !caughtUp.hasWaiters(name)) return;
    transport.publish(waitersSubject(space), { type: 'Awaited', format: 1, body: name });
    const repeat = () => {
      cancelTimers.delete(name);
      announce(name);
    };
    cancelTimers.set(name, clock.after(announceEveryMs, repeat));
  }

  const overrides: Pick<CaughtUp, 'waitFor' | 'close'> = {
    waitFor(projections, ...rest) {
      const waiting = caughtUp.waitFor(projections, ...rest);
      for (const name of projections) announce(name);
      return waiting;
    },
    close() {
      for (const cancel of cancelTimers.values()) cancel();
      caughtUp.close();
    },
  };
  // Inherit instead of copying, because `caughtUp` has fields that change.
  return Object.setPrototypeOf(overrides, caughtUp) as CaughtUp;
}

/** Tracks whether anyone is waiting for a projection, in this process or in another. `onWaiter` gets the projection's name. */
export async function watchWaiters(
  caughtUp: Pick<CaughtUp, 'hasWaiters' | 'onWaiter'>,
  { transport, space, clock }: Ports,
  onWaiter: (projection: unknown) => void,
): Promise<{ readonly hasWaiters: CaughtUp['hasWaiters']; readonly stop: Stop }> {
  const announcedAt = new Map<unknown, number>();
  caughtUp.onWaiter(onWaiter);
  const stop = await transport.subscribe(waitersSubject(space), ({ body }) => {
    announcedAt.set(body, clock.monotonicMs());
    onWaiter(body);
  });
  return {
    hasWaiters: (name) => caughtUp.hasWaiters(name) || clock.monotonicMs() - (announcedAt.get(name) ?? -Infinity) < announcementTtlMs,
    stop,
  };
}
