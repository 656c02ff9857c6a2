import { createPost, expected, homeTimeline } from '../documents.ts';
import { spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';

/**
 * Measures latency at half of the maximum throughput. Latency counts from each request's scheduled start, which avoids coordinated omission
 * (Gil Tene's term).
 */
export async function measureLatency(testbed: Testbed): Promise<readonly Result[]> {
  const results: Result[] = [];
  results.push(await latencyOf(testbed, 'home timeline pages', [homeTimeline], expected.homeTimeline));
  results.push(await latencyOf(testbed, 'durable posts', testbed.texts.map(createPost), expected.mutation));
  return results;
}

async function latencyOf(testbed: Testbed, name: string, bodies: readonly string[], expect: string): Promise<Result> {
  const { port } = await testbed.loaded();
  const { connections, roundMs, latencyMs } = testbed.sizes;
  const tokens = await testbed.tokens();
  testbed.progress(`latency of ${name}`);
  const plan = { port, connections, tokens, bodies, expect };
  const closed = await testbed.load({ ...plan, forMs: roundMs });
  const ratePerSecond = closed.perSecond / 2;
  const open = await testbed.load({ ...plan, forMs: latencyMs, ratePerSecond, from: closed.succeeded });
  const latency = open.latencyMs!;
  return {
    scenario: 'latency',
    title: `latency of ${name}, p99`,
    measured: spreadOf([latency.p99]),
    unit: 'ms',
    subject: { median: ratePerSecond, unit: 'offered/s' },
    latencyMs: latency,
    notes: [`open loop at half of ${Math.round(closed.perSecond)}/s, ${open.succeeded} requests`],
  };
}
