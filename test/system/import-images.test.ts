import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gql, register } from '../support/graphql-client.ts';
import { download, sample } from '../support/images.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';

test('imports images with and without a running node, and lists them in reports', async () => {
  const [dataDirectory, folder] = [await freshData('import'), await tempDir('import')];
  const starling = async (...args: string[]) => (await runStarling([...args, '--data', dataDirectory])).output;
  const table = join(folder, 'posts.csv');
  await writeFile(join(folder, 'a.jpg'), sample('location.jpg'));
  await writeFile(table, 'author,text,pictures\nada,,a.jpg\n');
  expect(await starling('import', '--posts', table)).toContain('Stored 1 image.');

  const node = await startStarling({ dataDirectory });
  onTestFinished(() => node.kill().then(() => endOrphans(dataDirectory)));
  await writeFile(table, 'bob,,a.jpg\n', { flag: 'a' });
  expect(await starling('import', '--posts', table)).toContain('Stored 1 image.');

  const { token } = await register(node.url, 'cleo');
  const { edges } = (await gql(node.url, '{ publicTimeline { edges { node { id media { id url } } } } }')).publicTimeline;
  expect(edges).toHaveLength(2);
  for (const { node: post } of edges) {
    expect((await download(post.media[0].url)).status).toBe(200);
    await gql(node.url, `mutation { report(input: { postId: "${post.id}", reason: "ugly" }) { commandId } }`, {}, token);
  }
  await starling('post', 'delete', edges[1].node.id);
  const listed = (await starling('report', 'list')).replaceAll(/\s+/g, ' ');
  expect(listed).toContain(`text (none) has 1 image /media/${edges[0].node.media[0].id}/original`);
  expect(listed).toContain('text (deleted) had 1 image');
});
