import { createAndReadPost, createPost, expected } from '../documents.ts';
import { interleave, ratioResult } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';

/** Compares durable posts by all users with a gateway whose resolver returns a constant. */
export async function measurePosts(testbed: Testbed): Promise<readonly Result[]> {
  const system = await testbed.loaded();
  const { rounds, roundMs, warmUpMsMax, connections } = testbed.sizes;
  const tokens = await testbed.tokens();
  await system.call('prepareConstantPage', undefined);
  let acknowledged = 0;
  let from = 0;
  const posts = (port: number, bodies: readonly string[], limit: { forMs: number; requestsMax?: number }) => async () => {
    const result = await testbed.load({ port, connections, tokens, bodies, expect: expected.mutation, from, ...limit });
    from += result.succeeded;
    if (port === system.port) acknowledged += result.succeeded;
    return result.perSecond;
  };
  const measure = async (bodies: readonly string[]) => {
    // Warm up both gateways' session caches.
    const warmUp = { forMs: warmUpMsMax, requestsMax: tokens.length };
    await posts(system.baselinePort, bodies, warmUp)();
    await posts(system.port, bodies, warmUp)();
    const round = { forMs: roundMs };
    return interleave(rounds, posts(system.baselinePort, bodies, round), posts(system.port, bodies, round));
  };

  const before = await system.call('eventCount', undefined);
  testbed.progress(`posts: ${rounds} rounds`);
  const acknowledgedRounds = await measure(testbed.texts.map(createPost));
  testbed.progress(`posts, read back in the same request: ${rounds} rounds`);
  const readBackRounds = await measure(testbed.texts.map(createAndReadPost));
  const appended = (await system.call('eventCount', undefined)) - before;
  if (appended < acknowledged) throw new Error(`${acknowledged} posts were acknowledged, but only ${appended} events are in the log`);

  const baselineDescription = 'the same gateway with a resolver that returns a constant';
  return [
    ratioResult(
      { scenario: 'posts', title: 'durable posts', target: { kind: 'at least', value: 0.25 }, unit: 'posts/s', baselineDescription },
      acknowledgedRounds,
    ),
    ratioResult(
      { scenario: 'posts', title: 'durable posts, read back in the same request', unit: 'posts/s', baselineDescription },
      readBackRounds,
    ),
  ];
}
