import type { Clock } from '../../platform/clock.ts';
import type { ProjectionName } from '../../projections/projection.ts';
import type { CaughtUp } from '../../projections/runner/caught-up.ts';
import type { Transport } from '../../transport/transport.ts';

// While no request waits for a projection, it gathers larger batches, which cost less. So the other processes tell it when one does.

interface Ports {
  readonly transport: Transport;
  readonly clock: Clock;
}

const subject = 'node.awaited';
const [tellEveryMs, holdsMs] = [25, 50];

export function tellAwaited(caughtUp: CaughtUp, { transport, clock }: Ports): CaughtUp {
  const toldAt = new Map<ProjectionName, number>();
  const telling: Pick<CaughtUp, 'waitFor'> = {
    waitFor(projections, ...rest) {
      const [waiting, now] = [caughtUp.waitFor(projections, ...rest), clock.monotonicMs()];
      for (const name of projections) {
        if (now - (toldAt.get(name) ?? -Infinity) < tellEveryMs || !caughtUp.isAwaited(name)) continue;
        toldAt.set(name, now);
        transport.publish(subject, { type: 'Awaited', format: 1, body: name });
      }
      return waiting;
    },
  };
  // No copy, whose fields would stay as they are now.
  return Object.setPrototypeOf(telling, caughtUp) as CaughtUp;
}

/** It listens until the transport closes. */
export async function hearAwaited({ transport, clock }: Ports): Promise<CaughtUp['isAwaited']> {
  const heardAt = new Map<unknown, number>();
  await transport.subscribe(subject, ({ body }) => heardAt.set(body, clock.monotonicMs()));
  return (name) => clock.monotonicMs() - (heardAt.get(name) ?? -Infinity) < holdsMs;
}
