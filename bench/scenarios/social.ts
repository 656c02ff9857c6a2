import { createPost, expected, homeTimeline, like, repost } from '../documents.ts';
import { atLeast, median, spreadOf, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { measureSides, rateOf } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

/** Measures how likes, reposts and replies slow down the home timeline, and compares their throughput with that of posts. */
export async function* measureSocial(testbed: Testbed): AsyncGenerator<Result> {
  const system = await testbed.loaded();
  const { schedule, social } = testbed.sizes;
  const tokens = await testbed.tokens();
  await system.call('prepareConstantPage', undefined);

  // Before and after cannot be interleaved, so each is normalized by the constant gateway, which is subject to the same machine noise.
  const home = async (what: string) => {
    testbed.progress(`home timelines ${what}`);
    const requests = { tokens, bodies: [homeTimeline], expect: expected.homeTimeline };
    const { constant, pages } = await measureSides(schedule, {
      constant: httpSide(testbed, system, { ...requests, port: system.baselinePort }),
      pages: httpSide(testbed, system, requests),
    });
    return { pages, ratios: pages.samples.map((sample, round) => rateOf(sample) / rateOf(constant.samples[round]!)) };
  };
  const before = await home('without reactions');
  testbed.progress('likes, reposts and replies');
  const ids = await system.call('addReactions', social);
  await system.settle();
  const after = await home('with reactions');
  yield {
    ...comparisonResult(
      {
        scenario: 'social',
        title: 'home timelines with reactions vs. without',
        unit: 'pages/s',
        target: atLeast(0.8),
        baselineDescription: 'the same without likes, reposts and replies',
        notes: [`${social.likes} likes, ${social.reposts} reposts and ${social.replies} replies; both normalized by the constant gateway`],
      },
      { baseline: before.pages, subject: after.pages },
    ),
    measured: spreadOf(after.ratios.map((ratio) => ratio / median(before.ratios))),
  };

  testbed.progress('likes, posts and reposts');
  const mutations = (bodies: readonly string[]) => httpSide(testbed, system, { tokens, bodies, expect: expected.mutation });
  const measured = await measureSides(schedule, {
    likes: mutations(ids.map(like)),
    posts: mutations(testbed.texts.map(createPost)),
    reposts: mutations(ids.map(repost)),
  });
  const about = { scenario: 'social', target: atLeast(1), unit: 'mutations/s', baselineDescription: 'posts' };
  for (const title of ['likes', 'reposts'] as const)
    yield comparisonResult({ ...about, title }, { baseline: measured.posts, subject: measured[title] });
}
