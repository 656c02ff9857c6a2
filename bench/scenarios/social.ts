import { createPost, expected, homeTimeline, like, repost } from '../documents.ts';
import { interleave, median, ratioResult, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Stand } from '../stand.ts';
import { measureSiteHome } from './home.ts';

/** What likes, reposts and answers cost the home timeline, and likes and reposts beside posts. */
export async function measureSocial(stand: Stand): Promise<readonly Result[]> {
  const system = await stand.loaded();
  const { rounds, roundMs, warmUpMsMax, connections, social } = stand.sizes;
  const tokens = await stand.tokens();
  await system.call('prepareConstantPage', undefined);
  let from = 0;
  const rate = (port: number, bodies: readonly string[], expect: string) => async () => {
    const result = await stand.load({ port, connections, tokens, bodies, expect, from, forMs: roundMs });
    from += result.answered;
    return result.perSecond;
  };

  // Before and after cannot take turns. So each is compared with the same constant gateway, which feels the neighbours of the machine as well.
  const home = async (what: string) => {
    for (const port of [system.floorPort, system.port])
      await stand.load({
        port,
        connections,
        tokens,
        bodies: [homeTimeline],
        expect: expected.homeTimeline,
        forMs: warmUpMsMax,
        requestsMax: tokens.length,
      });
    stand.progress(`home timelines ${what}`);
    const pages = (port: number) => rate(port, [homeTimeline], expected.homeTimeline);
    return interleave(rounds, pages(system.floorPort), pages(system.port));
  };
  const before = await home('without reactions');
  stand.progress('likes, reposts and answers');
  const posts = await system.call('addSocialLife', social);
  await system.call('caughtUp', undefined);
  await system.call('vacuumed', undefined);
  const after = await home('with reactions');
  const plain = median(before.map((round) => round.subject / round.floor));
  const ratios = after.map((round) => round.subject / round.floor / plain);

  const postRate = rate(system.port, stand.texts.map(createPost), expected.mutation);
  const reactionResult = async (title: string, bodyOf: (id: string) => string) => {
    stand.progress(title);
    const reactions = rate(system.port, posts.map(bodyOf), expected.mutation);
    const target = { kind: 'at least', value: 1 } as const;
    return ratioResult(
      { scenario: 'social', title, target, unit: 'mutations/s', floorIs: 'posts' },
      await interleave(rounds, postRate, reactions),
    );
  };
  return [
    {
      scenario: 'social',
      title: 'home timelines with reactions, over those without',
      measured: spreadOf(ratios),
      unit: 'x',
      target: { kind: 'at least', value: 0.8 },
      subject: { median: median(after.map((round) => round.subject)), unit: 'pages/s' },
      floor: { median: median(before.map((round) => round.subject)), unit: 'pages/s', what: 'the same without likes, reposts and answers' },
      notes: [`${social.likes} likes, ${social.reposts} reposts and ${social.replies} answers; each beside the constant gateway`],
    },
    await measureSiteHome(
      stand,
      { scenario: 'social', title: "CPU of the site's home page, while people like and post" },
      posts.map((id, at) => (at % 5 === 0 ? createPost(stand.texts[at % stand.texts.length]!) : like(id))),
    ),
    await reactionResult('likes', like),
    await reactionResult('reposts', repost),
  ];
}
