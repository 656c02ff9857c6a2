import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ffmpegMissing } from '../support/clips.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { gql, type AnyData } from '../support/graphql-client.ts';
import { startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const home = `{ homeTimeline(first: 20) { edges { node { text media { url description playback { type } } linkPreview { title } } } } }`;

test('the first page of the demo has pictures, a video and a link card, beside trends and channels', async () => {
  const node = await startStarling({ dataDirectory: await createFreshData(join(await tempDir('demo'), 'data')), args: ['--demo'] });
  onTestFinished(async () => void (await node.stop()));
  await eventually(() => node.output().includes('Created the demo'), 'the demo is seeded');
  const { token } = (await gql(node.url, 'mutation { login(input: { handle: "june_moves", password: "murmuration" }) { token } }')).login;
  const posts = await eventually(
    async () => {
      const nodes: AnyData[] = (await gql(node.url, home, {}, token)).homeTimeline.edges.map((edge: AnyData) => edge.node);
      return nodes.some(({ text }) => text.includes('We counted twice')) && nodes;
    },
    'the last picture is posted',
    // The decoder and ffmpeg run at a low priority, so they get about a tenth of the CPU time that other busy tests get.
    300_000,
    250,
  );
  const media = posts.flatMap((post) => post.media);
  expect(media.filter(({ playback }) => playback === null)).toHaveLength(6);
  expect(media.filter(({ playback }) => playback?.type === 'VIDEO')).toHaveLength(ffmpegMissing ? 0 : 1);
  for (const { url, description } of media) expect([(await fetch(url)).status, description]).toEqual([200, expect.any(String)]);
  expect(posts.flatMap(({ linkPreview }) => linkPreview ?? [])).toHaveLength(1);

  const { trendingHashtags, channels } = await gql(
    node.url,
    '{ trendingHashtags { accountCount } channels { edges { node { name } } } }',
    {},
    token,
  );
  expect(trendingHashtags.length).toBeGreaterThanOrEqual(4);
  expect(channels.edges).toEqual(['Lighthouse Day Committee', 'Harbour Choir', 'Harbour Notices'].map((name) => ({ node: { name } })));
});
