import { rm, symlink, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { codeBlocksOf, findExample, runShell, startCommand } from '../../support/code-blocks.ts';
import { gql, register } from '../../support/graphql-client.ts';
import { readPage } from '../../support/page-links.ts';
import { startStarling } from '../../support/starling-process.ts';
import { tempDir } from '../../support/temp-dir.ts';

const patiently = { timeout: 30_000 };

test('the tutorial bot replies to each mention exactly once, despite restarts, a lost cursor and an ended session', async () => {
  const cwd = await tempDir('bot');
  const dataDirectory = join(cwd, 'data');
  let starling = await startStarling({ dataDirectory });
  onTestFinished(async () => void (await starling.stop()));
  const { url } = starling;
  const page = readPage('docs/building/tutorial.md').replaceAll('localhost:8080', new URL(url).host);

  await symlink(resolve('node_modules'), join(cwd, 'node_modules'));
  const source = codeBlocksOf(page).flatMap(({ language, code }) => (language === 'js' ? code : []));
  await writeFile(join(cwd, 'bot.mjs'), source.join('\n'));
  const signUp = findExample(page, 'register');
  expect(await runShell(signUp.command)).toBe(signUp.output);

  const run = findExample(page, 'node bot.mjs');
  async function startBot() {
    const started = startCommand(run.command, { cwd });
    await expect.poll(started.output, patiently).toContain('Waiting for mentions');
    return started;
  }
  const { token } = await register(url, 'ada');
  const post = (text: string) => gql(url, `mutation { createPost(input: { text: "${text}" }) { post { id } } }`, {}, token);
  const mention = () => post('@wordbot how long is this?');
  const countReplies = async () => (await gql(url, '{ user(handle: "wordbot") { postCount } }')).user.postCount;

  let bot = await startBot();
  const { id } = (await mention()).createPost.post;
  await expect.poll(bot.output, patiently).toContain(run.output);
  await expect
    .poll(() => gql(url, `{ post(id: "${id}") { linesBelow { post { text } } } }`))
    .toEqual({ post: { linesBelow: [{ post: { text: 'Word count: 5' } }] } });

  // The bot misses more than one page of notifications.
  await bot.kill();
  for (let count = 0; count < 101; count++) await mention();
  bot = await startBot();
  await expect.poll(countReplies, patiently).toBe(102);

  await starling.stop();
  starling = await startStarling({ dataDirectory, args: ['--port', new URL(url).port] });
  await mention();
  await expect.poll(countReplies, patiently).toBe(103);

  const { login } = await gql(url, 'mutation { login(input: { handle: "wordbot", password: "correct horse" }) { token } }');
  await gql(url, 'mutation { logoutEverywhere { userErrors { code } } }', {}, login.token);
  await mention();
  await expect.poll(countReplies, patiently).toBe(104);

  await bot.kill();
  await rm(join(cwd, 'cursor.txt'));
  bot = await startBot();
  expect(bot.output().match(/Replied to @ada/g)).toHaveLength(104);
  await post('Reading this post back waits for any duplicate replies.');
  expect(await countReplies()).toBe(104);
});
