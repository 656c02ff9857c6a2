import { siteHomeQuery } from '../site-home.generated.ts';
import { interleave, ratioResult } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { LoadPlan } from '../load.ts';
import type { Testbed } from '../testbed.ts';

const site = { bodies: [JSON.stringify({ query: siteHomeQuery, variables: { first: 20 } })], expect: '{"data":{"page":{"edges":[' };
const app = { bodies: [], path: '/api/v1/timelines/home?limit=20', expect: '[' };

/** Compares home timelines over the Mastodon API with the web client's GraphQL query. */
export async function measureApps(testbed: Testbed): Promise<readonly Result[]> {
  const { port } = await testbed.loaded();
  const { rounds, roundMs, warmUpMsMax, connections } = testbed.sizes;
  const plan = { port, connections, tokens: await testbed.tokens() };
  function pages(request: Pick<LoadPlan, 'bodies' | 'expect'>) {
    let from = 0;
    return async () => {
      const result = await testbed.load({ ...plan, ...request, forMs: roundMs, from });
      from += result.succeeded;
      return result.perSecond;
    };
  }
  testbed.progress('Mastodon API: warm-up');
  for (const request of [site, app]) await testbed.load({ ...plan, ...request, forMs: warmUpMsMax, requestsMax: plan.tokens.length });
  testbed.progress(`Mastodon API: ${rounds} rounds`);
  return [
    ratioResult(
      {
        scenario: 'apps',
        title: 'home pages of 20 over the Mastodon API',
        target: { kind: 'at least', value: 0.8 },
        unit: 'pages/s',
        baselineDescription: 'the GraphQL query of the web client',
      },
      await interleave(rounds, pages(site), pages(app)),
    ),
  ];
}
