import { atLeast, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { measureSides } from '../measure/sides.ts';
import { siteHomeQuery } from '../site-operations.generated.ts';
import type { Testbed } from '../testbed.ts';

const site = { bodies: [JSON.stringify({ query: siteHomeQuery, variables: { first: 20 } })], expect: '{"data":{"page":{"edges":[' };
const app = { bodies: [], path: '/api/v1/timelines/home?limit=20', expect: '[' };

/** Compares home timelines over the Mastodon API with the web client's GraphQL query. */
export async function measureApps(testbed: Testbed): Promise<readonly Result[]> {
  const [system, tokens] = [await testbed.loaded(), await testbed.tokens()];
  testbed.progress('Mastodon API: home timelines');
  const sides = { baseline: httpSide(testbed, system, { ...site, tokens }), subject: httpSide(testbed, system, { ...app, tokens }) };
  return [
    comparisonResult(
      {
        scenario: 'apps',
        title: 'home pages of 20 over the Mastodon API',
        target: atLeast(0.6),
        unit: 'pages/s',
        baselineDescription: 'the GraphQL query of the web client',
      },
      await measureSides(testbed.sizes.longSchedule, sides),
    ),
  ];
}
