import type { Clock } from '../platform/clock.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Transport } from './transport.ts';

/** Records request latency: `transportSeconds` on the sender, and `actorSeconds` on the responder. */
export function measureTransport(
  transport: Transport,
  clock: Clock,
  metrics: Pick<Metrics, 'transportSeconds' | 'actorSeconds'>,
): Transport {
  const secondsSince = (startedAt: number) => (clock.monotonicMs() - startedAt) / 1_000;
  return {
    ...transport,
    async request(...args) {
      const startedAt = clock.monotonicMs();
      const reply = await transport.request(...args);
      metrics.transportSeconds.observe(secondsSince(startedAt));
      return reply;
    },
    respond: (subject, queue, handler) =>
      transport.respond(subject, queue, async (...received) => {
        const startedAt = clock.monotonicMs();
        const reply = await handler(...received);
        metrics.actorSeconds.observe(secondsSince(startedAt));
        return reply;
      }),
  };
}
