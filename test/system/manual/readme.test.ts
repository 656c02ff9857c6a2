import { expect, onTestFinished, test } from 'vitest';
import { findExample, outputPattern, runShell, startCommand } from '../../support/code-blocks.ts';
import { gql } from '../../support/graphql-client.ts';
import { readPage } from '../../support/page-links.ts';
import { startStarling } from '../../support/starling-process.ts';
import { tempDir } from '../../support/temp-dir.ts';

// The README's other examples are checked in test/cluster/readme.test.ts and test/lab/lab.test.ts.

const readme = readPage('README.md').replaceAll('npx starling', 'node bin/starling.js').replaceAll(' --data data-demo', '');

async function start(...args: string[]) {
  const dataDirectory = await tempDir('readme');
  const starling = await startStarling({ dataDirectory, args });
  onTestFinished(async () => void (await starling.stop()));
  return { starling, env: { STARLING_DATA: dataDirectory, STARLING_URL: starling.graphqlUrl } };
}

async function logIn(url: string, password: string): Promise<string | null> {
  return (await gql(url, `mutation { login(input: { handle: "june_moves", password: "${password}" }) { token } }`)).login.token;
}

test('the demo can be queried, subscribed to and replayed as the README shows', async () => {
  const { starling, env } = await start('--demo');
  await expect.poll(() => starling.output(), { timeout: 60_000 }).toContain('june_moves');
  expect(await logIn(starling.url, /password `(.+?)`/.exec(readme)![1]!)).not.toBeNull();

  const query = findExample(readme.replaceAll('localhost:8080', starling.url), 'curl');
  await expect.poll(() => runShell(query.command)).toBe(query.output);

  const subscription = findExample(readme, 'subscribe.mjs');
  const anyPost = subscription.output
    .split('\n')
    .at(-1)!
    .replaceAll(/:"[^"]+"/g, ':"…"');
  await expect.poll(startCommand(subscription.command, { env }).output, { timeout: 60_000 }).toMatch(outputPattern(anyPost));

  const replay = findExample(readme, 'replay');
  expect(await runShell(replay.command, { env })).toMatch(outputPattern(replay.output));
});

test("the README's import command creates a user who can log in", async () => {
  const { starling, env } = await start();
  await expect.poll(() => starling.output()).toContain(/Set up your site.*?localhost:/s.exec(readme)![0]);
  await runShell(findExample(readme, 'import').command, { env });
  expect(await logIn(starling.url, 'correct horse')).not.toBeNull();
});
