import { statSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { runShell } from '../support/code-blocks.ts';
import { freshData } from '../support/fresh-data.ts';
import { gql, register } from '../support/graphql-client.ts';
import { serverKey } from '../support/server-api.ts';
import { runScripted, startStarling } from '../support/starling-process.ts';

const secretsIn = (output: string) => output.match(/(?<=http:\/\/localhost:\d+\/setup#)\w+/g) ?? [];

async function start(dataDirectory: string, ...args: string[]) {
  const starling = await startStarling({ dataDirectory, args, env: { STARLING_SERVER_KEYS: serverKey } });
  onTestFinished(async () => void (await starling.stop()));
  await expect.poll(() => starling.output()).toContain('Ctrl-C');
  return starling;
}

test('the start output offers a link, then a command once there are users, and nothing once there is an operator', async () => {
  const data = await freshData('setup');
  const empty = await start(data, '--cores', '4');
  expect(secretsIn(empty.output())).toHaveLength(1);
  const { token } = await register(empty.url, 'ada');
  await empty.stop();

  const inUse = await start(data, '--cores', '4');
  expect(secretsIn(inUse.output())).toEqual([]);
  const builtAt = () => statSync(new URL('../../dist/build.json', import.meta.url)).mtimeMs;
  const before = builtAt();
  const [secret] = secretsIn(await runShell(/another terminal:\n(.+)/.exec(inUse.output())![1]!));
  expect(builtAt(), 'npx must not rebuild the program while it runs').toBe(before);
  await gql(inUse.url, `mutation { redeemSetupLink(input: { token: "${secret}" }) { position } }`, {}, token);
  const readRoles = () =>
    Promise.all(Array.from({ length: 8 }, async () => (await gql(inUse.url, '{ viewerRole }', {}, token)).viewerRole));
  await expect.poll(readRoles).toEqual(Array(8).fill('OPERATOR'));
  await inUse.stop();

  expect((await start(data)).output()).not.toContain('operator');
  expect((await runScripted(['operator', 'list', '--data', data], '')).results).toBe('ada\n');
});

test('no link is printed with --operators or --backend-only, where the command still creates an operator', async () => {
  const data = await freshData('setup');
  const configured = await start(data, '--operators', 'ada');
  expect(secretsIn(configured.output())).toEqual([]);
  await configured.stop();

  const backend = await start(data, '--backend-only');
  expect(secretsIn(backend.output())).toEqual([]);
  const [secret] = secretsIn((await runScripted(['setup', '--data', data], '')).results);
  const input = `token: "${secret}", account: { handle: "ada", password: "correct horse" }`;
  const { token } = (await gql(backend.url, `mutation { redeemSetupLink(input: { ${input} }) { token } }`)).redeemSetupLink;
  expect(await gql(backend.url, '{ viewerRole }', {}, token)).toEqual({ viewerRole: 'OPERATOR' });
});
