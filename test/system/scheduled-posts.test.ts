import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createFreshData } from '../support/fresh-data.ts';
import { gql, register } from '../support/graphql-client.ts';
import { endOrphans, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

test('each scheduled post is published once although the server is killed midway', async () => {
  const dataDirectory = await createFreshData(join(await tempDir('scheduled'), 'data'));
  let node = await startStarling({ dataDirectory });
  onTestFinished(async () => {
    await node.kill();
    await endOrphans(dataDirectory);
  });
  const { token } = await register(node.url, 'ann');
  const ask = (document: string) => gql(node.url, document, {}, token);
  const published = async (): Promise<string[]> =>
    (await ask('{ publicTimeline(first: 100) { edges { node { text } } } }')).publicTimeline.edges.map(
      (edge: { node: { text: string } }) => edge.node.text,
    );

  const texts = Array.from({ length: 20 }, (_, index) => `post ${index}`);
  for (const [index, text] of texts.entries()) {
    const time = new Date(Date.now() + 6_000 + index * 100).toISOString();
    const { schedulePost } = await ask(
      `mutation { schedulePost(input: { text: "${text}" }, scheduledAt: "${time}") { userErrors { code } } }`,
    );
    expect(schedulePost.userErrors).toEqual([]);
  }
  await eventually(async () => (await published()).length > 0, 'the first post is published', 60_000, 10);
  await node.kill();

  node = await startStarling({ dataDirectory });
  await eventually(async () => (await ask('{ scheduledPosts { id } }')).scheduledPosts.length === 0, 'no post is waiting', 60_000);
  expect(await published()).toEqual(texts.toReversed());
});
