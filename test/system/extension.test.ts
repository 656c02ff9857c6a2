import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createFreshData } from '../support/fresh-data.ts';
import { saveKudosExtension } from '../support/kudos-extension.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';

test('the extension of the manual works with --cores 4, is missed when it is left out, and can be removed', async () => {
  const { path, topFans } = await saveKudosExtension();
  const dataDirectory = await createFreshData(join(await tempDir(), 'data'));
  const run = (...args: string[]) => runStarling([...args, '--data', dataDirectory]);
  async function start(...args: string[]) {
    const node = await startStarling({ dataDirectory, args: ['--cores', '4', ...args] });
    onTestFinished(async () => void (await node.stop()));
    return node;
  }

  const extended = await start('--extension', path);
  const [ada] = await signUp(extended.url, 'ada');
  const { id } = await ada.post('Hello');
  await eventually(() => ada.ask('{ extTopFans { kudos } }'), 'the tables are built');
  // Concurrent requests use several connections, and so reach every gateway process.
  const concurrently = <Result>(work: () => Promise<Result>) => Promise.all(Array.from({ length: 10 }, work));
  const given = await concurrently(() => ada.ask(`mutation { extGiveKudos(postId: "${id}") { position } }`));
  const positions = given.flatMap(({ extGiveKudos }) => extGiveKudos.position ?? []);
  expect(positions).toHaveLength(1);
  await concurrently(async () => {
    expect(await ada.ask(`{ extTopFans(atLeast: "${positions[0]}") { user { handle } kudos } }`)).toEqual(topFans);
    expect(await ada.ask(`{ post(id: "${id}") { extKudos } }`)).toEqual({ post: { extKudos: 1 } });
    await expect(ada.post('Casino')).rejects.toThrow('post-rejected');
  });
  const served = await (await fetch(`${extended.url}/graphql/schema.graphql`)).text();
  expect(await runStarling(['schema', '--extension', path])).toEqual({ exitCode: 0, output: served });
  expect((await run('status')).output).not.toContain('refuses posts');
  expect(await run('extension', 'remove')).toEqual({ exitCode: 1, output: expect.stringContaining('without --extension') });
  await extended.stop();

  const plain = await start();
  const returned = userClient(plain.url, 'ada', ada.token);
  await concurrently(() => expect(returned.post('Casino')).rejects.toThrow(/OVERLOADED .*kudos.*starling extension remove/));
  expect(await returned.act('deletePost', `id: "${id}"`)).toBeUndefined();
  for (const output of [plain.output(), (await run('status')).output]) expect(output).toMatch(/refuses posts.*starling extension remove/);
  expect((await run('extension', 'remove')).output).toMatch(/^Posts no longer require the extension "kudos". Dropped the tables/);
  await eventually(() => concurrently(() => returned.post('Casino')), 'every gateway process accepts posts');
  expect(await run('verify')).toMatchObject({ exitCode: 0 });
  await plain.stop();
  const again = await runStarling(['extension', 'remove', '--data', dataDirectory], { env: { STARLING_EXTENSION: path } });
  expect(again).toEqual({ exitCode: 0, output: 'There is no extension to remove.\n' });
});

test.for([
  ['\nexport default {,};', /broken\.mjs: the import failed: .*\(broken\.mjs:2\)/],
  ['export default { apiVersion: 1, name: "a", version: 1, typeDefs: "type A" };', /broken\.mjs: typeDefs: the type A must start with/],
] as const)('refuses to start with an invalid module: %s', async ([source, problem]) => {
  const folder = await tempDir();
  await writeFile(join(folder, 'broken.mjs'), source);
  const data = await createFreshData(join(folder, 'data'));
  const result = await runStarling(['start', '--data', data, '--port', '0', '--cores', '4', '--extension', join(folder, 'broken.mjs')]);
  expect(result).toEqual({ exitCode: 2, output: expect.stringMatching(problem) });
});
