import { execFile, spawn } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { readSchemaText } from '../../src/api/graphql/schema-text.ts';
import { startCuttableProxy } from '../support/cuttable-proxy.ts';
import { endWithRunner } from '../support/end-with-runner.ts';
import { gql } from '../support/graphql-client.ts';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { readPage } from '../support/page-links.ts';
import { endOrphans, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

// Runs the example clients against a real server.

let directory: TempDir;
let starling: StarlingProcess;
beforeAll(async () => {
  directory = await createTempDir('clients');
  starling = await startStarling({ dataDirectory: await createLivedInData(join(directory.path, 'data')) });
});
afterAll(async () => {
  await starling?.stop();
  await endOrphans(directory.path);
  await directory.remove();
});

test('the example client posts, reads and subscribes, and receives no duplicates after reconnecting', async () => {
  const proxy = await startCuttableProxy({ host: '127.0.0.1', port: Number(new URL(starling.url).port) });
  onTestFinished(() => proxy.close());
  const client = spawn(process.execPath, ['examples/client.mjs'], {
    cwd: fileURLToPath(new URL('../..', import.meta.url)),
    env: { ...process.env, STARLING_URL: `http://127.0.0.1:${proxy.port}/graphql` },
  });
  endWithRunner(client);
  const ended = new Promise((resolve) => client.once('close', resolve));
  let output = '';
  for (const stream of [client.stdout, client.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  await eventually(() => output.includes('read: Hello from a client'), 'the client has read its post', 30_000);

  const { publicTimeline } = await gql(starling.url, '{ publicTimeline(first: 1) { edges { node { author { handle } } } } }');
  const account = { handle: publicTimeline.edges[0].node.author.handle, password: 'correct horse' };
  const { login } = await gql(starling.url, 'mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: account });
  await gql(starling.url, 'mutation { createPost(input: { text: "News" }) { position } }', {}, login.token);
  await eventually(() => output.includes('received: News'), 'the client receives the next post', 30_000);
  proxy.disconnect();
  await gql(starling.url, 'mutation { createPost(input: { text: "Missed" }) { position } }', {}, login.token);
  await eventually(() => output.includes('received: Missed'), 'the client has reconnected', 30_000);
  client.kill();
  await ended;
  expect(output).toBe('read: Hello from a client\nreceived: News\nreceived: Missed\n');
});

test('the REST example runs unchanged', async () => {
  const script = readPage('examples/client.sh');
  const run = (...args: string[]) =>
    new Promise<string>((resolve, reject) => {
      const env = { ...process.env, STARLING_URL: starling.url };
      execFile('sh', ['-c', script, 'client.sh', ...args], { env }, (error, output) => (error ? reject(error) : resolve(output)));
    });
  await run('grace', 'correct horse', 'Found a moth & "fixed" it = done');
  const [written, followed, feed] = (await run('alan', 'correct horse', 'Hello', 'grace')).trim().split('\n');
  expect([written, followed].map((line) => JSON.parse(line!))).toMatchObject([{ tweet: 'Hello', name: 'alan' }, { name: 'grace' }]);
  expect(JSON.parse(feed!)).toMatchObject([{ tweet: 'Found a moth & "fixed" it = done', name: 'grace' }]);
});

test('the gateway and the command line both provide the schema', async () => {
  const fromGateway = await fetch(`${starling.url}/graphql/schema.graphql`);
  expect(await fromGateway.text()).toBe(readSchemaText());
  expect(await runStarling(['schema'])).toEqual({ exitCode: 0, output: readSchemaText() });
});
