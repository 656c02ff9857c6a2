import { createChannelPost, expected, siteHome } from '../documents.ts';
import { atMost, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

/** Compares channels with followed accounts in a home page, and then posts to a large channel with posts to a small one. */
export async function* measureChannels(testbed: Testbed): AsyncGenerator<Result> {
  const { schedule, channelMembers: memberCount } = testbed.sizes;
  const about = { scenario: 'channels', unit: 'µs CPU' };
  const system = await testbed.startSystem('channels');
  try {
    testbed.progress('channels: adding members');
    const site = await system.call('addChannels', { memberCount, texts: testbed.texts.slice(0, 1_000) });
    await system.settle();
    const tokensOf = async (handles: readonly string[]) => (await system.call('openSessions', { handles })).map(({ token }) => token);

    testbed.progress('channels: home pages');
    const pages = async (handles: readonly string[]) =>
      httpSide(testbed, system, { tokens: await tokensOf(handles), bodies: [siteHome], expect: `${expected.siteHome}{` });
    yield comparisonResult(
      { ...about, title: 'CPU per website home page with 20 channels', baselineDescription: '20 followed accounts', target: atMost(1.3) },
      await measureSides(schedule, { baseline: await pages(site.followers), subject: await pages(site.members) }),
      cpuMicrosOf,
    );

    testbed.progress('channels: posts');
    const tokens = await tokensOf(site.writers);
    const posts = (channel: string) =>
      httpSide(testbed, system, {
        tokens,
        bodies: testbed.texts.map((text) => createChannelPost(text, channel)),
        expect: expected.mutation,
      });
    const title = `CPU per post to a channel of ${memberCount.toLocaleString('en-US')} members`;
    yield comparisonResult(
      { ...about, title, baselineDescription: 'a channel of ten', target: atMost(1.05) },
      await measureSides(schedule, { baseline: posts(site.small), subject: posts(site.large) }),
      cpuMicrosOf,
    );
  } finally {
    await system.stop();
  }
}
