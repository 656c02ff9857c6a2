import type { Clock } from '../../platform/clock.ts';
import type { ProjectionName } from '../../projections/projection.ts';
import type { CaughtUp } from '../../projections/runner/caught-up.ts';
import type { Transport } from '../../transport/transport.ts';

// A projection uses larger, cheaper batches while no request is waiting for it. The node's other processes notify it when one is.

interface Ports {
  readonly transport: Transport;
  readonly clock: Clock;
}

const subject = 'node.awaited';
const [publishIntervalMs, ttlMs] = [25, 50];

export function publishWaiters(caughtUp: CaughtUp, { transport, clock }: Ports): CaughtUp {
  const publishedAt = new Map<ProjectionName, number>();
  const overrides: Pick<CaughtUp, 'waitFor'> = {
    waitFor(projections, ...rest) {
      const [waiting, now] = [caughtUp.waitFor(projections, ...rest), clock.monotonicMs()];
      for (const name of projections) {
        if (now - (publishedAt.get(name) ?? -Infinity) < publishIntervalMs || !caughtUp.hasWaiters(name)) continue;
        publishedAt.set(name, now);
        transport.publish(subject, { type: 'Awaited', format: 1, body: name });
      }
      return waiting;
    },
  };
  // Inherit instead of copying, because `caughtUp` has fields that change.
  return Object.setPrototypeOf(overrides, caughtUp) as CaughtUp;
}

/** The subscription lasts until the transport closes. */
export async function subscribeWaiters({ transport, clock }: Ports): Promise<CaughtUp['hasWaiters']> {
  const receivedAt = new Map<unknown, number>();
  await transport.subscribe(subject, ({ body }) => receivedAt.set(body, clock.monotonicMs()));
  return (name) => clock.monotonicMs() - (receivedAt.get(name) ?? -Infinity) < ttlMs;
}
