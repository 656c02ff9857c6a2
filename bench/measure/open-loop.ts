import type { Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';
import type { Requests } from './http-side.ts';
import type { HttpServer } from './server.ts';

/** Offers requests at a fixed rate to a server that is warm and idle. */
export async function measureOpenLoop(
  testbed: Testbed,
  server: HttpServer,
  requests: Requests,
  ratePerSecond: number,
): Promise<Required<Pick<Result, 'subject' | 'latencyMs'>>> {
  const { connections, latencyMs: forMs } = testbed.sizes;
  const before = server.cpuSeconds();
  const { latencyMs, succeeded } = await testbed.load({ port: server.port, connections, ...requests, forMs, ratePerSecond });
  await server.caughtUp?.();
  const cpuMicros = ((server.cpuSeconds() - before) * 1e6) / succeeded;
  return { subject: { median: ratePerSecond, unit: 'offered/s', cpuMicros }, latencyMs: latencyMs! };
}
