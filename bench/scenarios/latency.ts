import { createPost, expected, homeTimeline } from '../documents.ts';
import { median, spreadOf, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { measureOpenLoop } from '../measure/open-loop.ts';
import { warningsAbout } from '../measure/results.ts';
import { measureSides, rateOf } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

/**
 * Measures latency at half of the maximum throughput. Latency counts from each request's scheduled start, which avoids coordinated omission
 * (Gil Tene's term).
 */
export async function* measureLatency(testbed: Testbed): AsyncGenerator<Result> {
  yield latencyOf(testbed, 'home timeline pages', [homeTimeline], expected.homeTimeline);
  yield latencyOf(testbed, 'durable posts', testbed.texts.map(createPost), expected.mutation);
}

async function latencyOf(testbed: Testbed, name: string, bodies: readonly string[], expect: string): Promise<Result> {
  const system = await testbed.loaded();
  const requests = { tokens: await testbed.tokens(), bodies, expect };
  testbed.progress(`latency of ${name}`);
  const { closed } = await measureSides(testbed.sizes.schedule, { closed: httpSide(testbed, system, requests) });
  const rateMax = median(closed.samples.map(rateOf));
  const open = await measureOpenLoop(testbed, system, requests, rateMax / 2);
  return {
    scenario: 'latency',
    title: `latency of ${name}, p99`,
    measured: spreadOf([open.latencyMs.p99]),
    unit: 'ms',
    ...open,
    notes: [`open loop at half of ${Math.round(rateMax)}/s`],
    warnings: warningsAbout(closed),
  };
}
