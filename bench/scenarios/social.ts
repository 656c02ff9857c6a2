import { createPost, expected, homeTimeline, like, repost } from '../documents.ts';
import { interleave, median, ratioResult, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Testbed } from '../testbed.ts';
import { measureSiteHome } from './home.ts';

/** Measures how likes, reposts and replies slow down the home timeline, and compares their throughput with that of posts. */
export async function measureSocial(testbed: Testbed): Promise<readonly Result[]> {
  const system = await testbed.loaded();
  const { rounds, roundMs, warmUpMsMax, connections, social } = testbed.sizes;
  const tokens = await testbed.tokens();
  await system.call('prepareConstantPage', undefined);
  let from = 0;
  const rate = (port: number, bodies: readonly string[], expect: string) => async () => {
    const result = await testbed.load({ port, connections, tokens, bodies, expect, from, forMs: roundMs });
    from += result.succeeded;
    return result.perSecond;
  };

  // Before and after cannot be interleaved, so each is normalized by the constant gateway, which is subject to the same machine noise.
  const home = async (what: string) => {
    for (const port of [system.baselinePort, system.port])
      await testbed.load({
        port,
        connections,
        tokens,
        bodies: [homeTimeline],
        expect: expected.homeTimeline,
        forMs: warmUpMsMax,
        requestsMax: tokens.length,
      });
    testbed.progress(`home timelines ${what}`);
    const pages = (port: number) => rate(port, [homeTimeline], expected.homeTimeline);
    return interleave(rounds, pages(system.baselinePort), pages(system.port));
  };
  const before = await home('without reactions');
  testbed.progress('likes, reposts and replies');
  const posts = await system.call('addReactions', social);
  await system.call('caughtUp', undefined);
  await system.call('vacuumed', undefined);
  const after = await home('with reactions');
  const plain = median(before.map((round) => round.subject / round.baseline));
  const ratios = after.map((round) => round.subject / round.baseline / plain);

  const postRate = rate(system.port, testbed.texts.map(createPost), expected.mutation);
  const reactionResult = async (title: string, bodyOf: (id: string) => string) => {
    testbed.progress(title);
    const reactions = rate(system.port, posts.map(bodyOf), expected.mutation);
    const target = { kind: 'at least', value: 1 } as const;
    return ratioResult(
      { scenario: 'social', title, target, unit: 'mutations/s', baselineDescription: 'posts' },
      await interleave(rounds, postRate, reactions),
    );
  };
  return [
    {
      scenario: 'social',
      title: 'home timelines with reactions vs. without',
      measured: spreadOf(ratios),
      unit: 'x',
      target: { kind: 'at least', value: 0.8 },
      subject: { median: median(after.map((round) => round.subject)), unit: 'pages/s' },
      floor: { median: median(before.map((round) => round.subject)), unit: 'pages/s', what: 'the same without likes, reposts and replies' },
      notes: [`${social.likes} likes, ${social.reposts} reposts and ${social.replies} replies; both normalized by the constant gateway`],
    },
    await measureSiteHome(
      testbed,
      { scenario: 'social', title: 'CPU per website home page, with concurrent writes' },
      posts.map((id, at) => (at % 5 === 0 ? createPost(testbed.texts[at % testbed.texts.length]!) : like(id))),
    ),
    await reactionResult('likes', like),
    await reactionResult('reposts', repost),
  ];
}
