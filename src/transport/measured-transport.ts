import type { Clock } from '../platform/clock.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Transport } from './transport.ts';

/** Observes how long requests take: `transportSeconds` for the sender, and `actorSeconds` for the node that answers. */
export function measureTransport(
  transport: Transport,
  clock: Clock,
  metrics: Pick<Metrics, 'transportSeconds' | 'actorSeconds'>,
): Transport {
  const secondsSince = (begun: number) => (clock.monotonicMs() - begun) / 1_000;
  return {
    ...transport,
    async request(...what) {
      const begun = clock.monotonicMs();
      const reply = await transport.request(...what);
      metrics.transportSeconds.observe(secondsSince(begun));
      return reply;
    },
    respond: (subject, queue, handler) =>
      transport.respond(subject, queue, async (...received) => {
        const begun = clock.monotonicMs();
        const reply = await handler(...received);
        metrics.actorSeconds.observe(secondsSince(begun));
        return reply;
      }),
  };
}
