import { searchPosts, expected } from '../documents.ts';
import { spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Stand } from '../stand.ts';

/** Few at a time, as people search: what counts is how long one waits. */
const searchesPerSecond = 20;

/** Searches for a word, and for two, as they stand in the texts: so common words come more often than rare ones. */
export async function measureSearch(stand: Stand): Promise<readonly Result[]> {
  const { port } = await stand.loaded();
  const { latencyMs, connections } = stand.sizes;
  const searches = stand.texts.flatMap((text) => {
    const [one, two] = text.match(/\p{L}+/gu) ?? [];
    return [one ?? text, `${one} ${two}`];
  });
  stand.progress('searches for posts');
  const plan = { port, connections, tokens: await stand.tokens(), bodies: searches.map(searchPosts), expect: expected.searchPosts };
  const { latencyMs: latency, answered } = await stand.load({ ...plan, forMs: latencyMs, ratePerSecond: searchesPerSecond });
  return [
    {
      scenario: 'search',
      title: 'search for posts, p50',
      measured: spreadOf([latency!.p50]),
      unit: 'ms',
      target: { kind: 'at most', value: 20 },
      subject: { median: searchesPerSecond, unit: 'offered/s' },
      latencyMs: latency!,
      notes: [`open loop, ${answered} requests of one and two words in turn`],
    },
  ];
}
