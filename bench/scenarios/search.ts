import { searchPosts, expected } from '../documents.ts';
import { atMost, spreadOf, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { warningsAbout } from '../measure/results.ts';
import { measureSides } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

/** A low, realistic rate, because this scenario measures latency. */
const searchesPerSecond = 20;

/** Searches for one and two words taken from the posts, so that common words are searched more often. */
export async function measureSearch(testbed: Testbed): Promise<readonly Result[]> {
  const system = await testbed.loaded();
  const searches = testbed.texts.flatMap((text) => {
    const [one, two] = text.match(/\p{L}+/gu) ?? [];
    return [one ?? text, `${one} ${two}`];
  });
  testbed.progress('searches for posts');
  const requests = { tokens: await testbed.tokens(), bodies: searches.map(searchPosts), expect: expected.searchPosts };
  // There is no priming, because the measurement reaches only the first few users.
  const side = httpSide(testbed, system, { ...requests, connections: 2 });
  const { warmed } = await measureSides(
    { ...testbed.sizes.schedule, rounds: 0 },
    { warmed: { server: system, run: (forMs) => side.run(forMs) } },
  );
  const { connections, searchMs: forMs } = testbed.sizes;
  const before = system.cpuSeconds();
  const load = await testbed.load({ port: system.port, connections, ...requests, forMs, ratePerSecond: searchesPerSecond });
  const [latencyMs, cpuMicros] = [load.latencyMs!, ((system.cpuSeconds() - before) * 1e6) / load.succeeded];
  return [
    {
      scenario: 'search',
      title: 'search for posts, p50',
      measured: spreadOf([latencyMs.p50]),
      unit: 'ms',
      target: atMost(20),
      subject: { median: searchesPerSecond, unit: 'offered/s', cpuMicros },
      latencyMs,
      notes: ['open loop, one and two words in turn'],
      warnings: warningsAbout(warmed),
    },
  ];
}
