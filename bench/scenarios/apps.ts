import { siteHomeQuery } from '../site-home.generated.ts';
import { interleave, ratioResult } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { LoadPlan } from '../load.ts';
import type { Stand } from '../stand.ts';

const site = { bodies: [JSON.stringify({ query: siteHomeQuery, variables: { first: 20 } })], expect: '{"data":{"page":{"edges":[' };
const app = { bodies: [], path: '/api/v1/timelines/home?limit=20', expect: '[' };

/** The homes of all users in turn as a Mastodon app asks for them, against the same homes as the site does. */
export async function measureApps(stand: Stand): Promise<readonly Result[]> {
  const { port } = await stand.loaded();
  const { rounds, roundMs, warmUpMsMax, connections } = stand.sizes;
  const plan = { port, connections, tokens: await stand.tokens() };
  function pages(asking: Pick<LoadPlan, 'bodies' | 'expect'>) {
    let from = 0;
    return async () => {
      const result = await stand.load({ ...plan, ...asking, forMs: roundMs, from });
      from += result.answered;
      return result.perSecond;
    };
  }
  stand.progress('homes of apps: warm-up');
  for (const asking of [site, app]) await stand.load({ ...plan, ...asking, forMs: warmUpMsMax, requestsMax: plan.tokens.length });
  stand.progress(`homes of apps: ${rounds} rounds`);
  return [
    ratioResult(
      {
        scenario: 'apps',
        title: 'home pages of 20 over the Mastodon API',
        target: { kind: 'at least', value: 0.8 },
        unit: 'pages/s',
        floorIs: 'the page that the site asks for over GraphQL',
      },
      await interleave(rounds, pages(site), pages(app)),
    ),
  ];
}
