import { searchPosts, expected } from '../documents.ts';
import { spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';

/** A low, realistic rate, because this scenario measures latency. */
const searchesPerSecond = 20;

/** Searches for one and two words taken from the posts, so that common words are searched more often. */
export async function measureSearch(testbed: Testbed): Promise<readonly Result[]> {
  const { port } = await testbed.loaded();
  const { latencyMs, connections } = testbed.sizes;
  const searches = testbed.texts.flatMap((text) => {
    const [one, two] = text.match(/\p{L}+/gu) ?? [];
    return [one ?? text, `${one} ${two}`];
  });
  testbed.progress('searches for posts');
  const plan = { port, connections, tokens: await testbed.tokens(), bodies: searches.map(searchPosts), expect: expected.searchPosts };
  const { latencyMs: latency, succeeded } = await testbed.load({ ...plan, forMs: latencyMs, ratePerSecond: searchesPerSecond });
  return [
    {
      scenario: 'search',
      title: 'search for posts, p50',
      measured: spreadOf([latency!.p50]),
      unit: 'ms',
      target: { kind: 'at most', value: 20 },
      subject: { median: searchesPerSecond, unit: 'offered/s' },
      latencyMs: latency!,
      notes: [`open loop, ${succeeded} requests of one and two words in turn`],
    },
  ];
}
