import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { createClient } from 'graphql-ws';
import { WebSocket } from 'ws';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { publicPosts } from '../../src/operations/track/public-posts.ts';
import { gql } from '../support/graphql-client.ts';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { endOrphans, launchStarling, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

let directory: TempDir;
let starling: StarlingProcess;
let env: Record<string, string>;
let dataDirectory: string;
beforeAll(async () => {
  directory = await createTempDir('trackers');
  dataDirectory = await createLivedInData(join(directory.path, 'data'));
  await writeFile(join(directory.path, 'outside.ndjson'), '');
  env = { STARLING_SOURCES: `log=${join(directory.path, 'outside.ndjson')}` };
  starling = await startStarling({ dataDirectory, env });
});
afterAll(async () => {
  await starling?.stop();
  await endOrphans(directory.path);
  await directory.remove();
});

const launch = 'mutation ($input: LaunchTrackerInput!) { launchTracker(input: $input) { tracker { id } userErrors { code } } }';
const post = (token: string, text: string) =>
  gql(starling.url, 'mutation ($text: String!) { createPost(input: { text: $text }) { position } }', { text }, token);

test('a tracker stores and delivers each message exactly once across a crash and a restore', async () => {
  const token = await tokenOf(starling.url, 'ada');
  const { launchTracker } = await gql(starling.url, launch, { input: { track: ['moth'] } }, token);
  const { id } = launchTracker.tracker;
  const own = await gql(starling.url, launch, { input: { track: ['moth'], source: 'NDJSON_FILE', endpoint: 'log' } }, token);

  for (let number = 0; number < 20; number++) await post(token, `moth ${number}`);
  await starling.kill();
  await appendFile(join(directory.path, 'outside.ndjson'), '{"text": "a moth outside", "author": "grace"}\n');
  starling = await startStarling({ dataDirectory, env });

  const received: string[] = [];
  const client = createClient({
    url: starling.webSocketUrl,
    webSocketImpl: WebSocket,
    connectionParams: { authorization: `Bearer ${token}` },
  });
  const query = 'subscription ($id: ID!, $since: Position) { trackedMessages(trackerId: $id, since: $since) { node { text } } }';
  const { statistics } = await gql(starling.url, '{ statistics { runs(first: 1) { pageInfo { position } } } }');
  client.subscribe<{ trackedMessages: { node: { text: string } } }>(
    { query, variables: { id, since: statistics.runs.pageInfo.position } },
    {
      next: ({ data }) => void received.push(data!.trackedMessages.node.text),
      error: (error) => received.push(JSON.stringify(error)),
      complete: () => undefined,
    },
  );
  for (let number = 20; number < 30; number++) await post(token, `moth ${number}`);
  await eventually(() => received.length >= 30, 'all messages are received', 30_000);
  expect(received).toEqual(Array.from({ length: 30 }, (_, number) => `moth ${number}`));
  await client.dispose();

  const read = 'query ($id: ID!) { tracker(id: $id) { amount messages { edges { node { text authorName } } } } }';
  const outside = () => gql(starling.url, read, { id: own.launchTracker.tracker.id }, token);
  await eventually(async () => (await outside()).tracker.amount === 1, 'the external message is stored');
  expect((await outside()).tracker.messages.edges).toEqual([{ node: { text: 'a moth outside', authorName: 'grace' } }]);
  const summary = await fetch(`${starling.url}/rest/statistics`, { headers: { authorization: `Bearer ${token}` } });
  expect(await summary.json()).toMatchObject({ amount: 31, elapsed_time: expect.any(Number) });

  const jackToken = await tokenOf(starling.url, 'jack');
  await gql(starling.url, launch, { input: { track: ['sesame'] } }, jackToken);
  const { deleteAccount } = await gql(
    starling.url,
    'mutation { deleteAccount(input: { password: "correct horse" }) { position } }',
    {},
    jackToken,
  );
  await gql(starling.url, 'query ($p: Position) { user(handle: "jack", atLeast: $p) { id } }', { p: deleteAccount.position });

  expect(await runStarling(['erase', '--grace', '0', '--data', dataDirectory])).toMatchObject({ exitCode: 0 });
  const backup = join(directory.path, 'backup.tar.gz');
  await runStarling(['registration', 'close', '--data', dataDirectory]);
  expect(await runStarling(['backup', backup, '--data', dataDirectory])).toMatchObject({ exitCode: 0 });
  const saved = gunzipSync(await readFile(backup));
  expect([saved.includes('"moth"'), saved.includes('"sesame"')]).toEqual([true, false]);
  const restored = join(directory.path, 'restored');
  expect(await runStarling(['restore', backup, '--data', restored])).toMatchObject({ exitCode: 0 });
  const other = await startStarling({ dataDirectory: restored, env });
  await eventually(async () => (await fetch(`${other.url}/readyz`)).ok, 'the read models are rebuilt', 30_000);
  const later = () => gql(other.url, read, { id }, token);
  await gql(other.url, 'mutation { createPost(input: { text: "moth 30" }) { position } }', {}, token);
  await eventually(async () => (await later()).tracker.amount === 31, 'the tracker resumes after a restore');
  const register = 'mutation { register(input: { handle: "late", password: "correct horse" }) { userErrors { code } } }';
  expect((await gql(other.url, register)).register.userErrors).toEqual([{ code: 'registration-closed' }]);
  await other.stop();
  await runStarling(['registration', 'open', '--data', dataDirectory]);
});

test('the track command prints matching posts, and writes CSV with formulas escaped', async () => {
  const token = await tokenOf(starling.url, 'iris');
  const out = join(directory.path, 'kept.csv');
  const { child, output, ended } = launchStarling(['track', 'sum, moth', '--url', starling.url, '--out', out]);
  // The command sees only new posts, so keep posting until one appears.
  await eventually(
    async () => (await post(token, 'is a moth there?'), output().includes('iris: is a moth there?')),
    'the command has subscribed',
    30_000,
  );
  await post(token, '=SUM(A1) \u202e"quoted"');
  await eventually(() => output().includes('=SUM(A1)'), 'the formula is printed');
  expect(output()).not.toContain('\u202e');
  child.kill('SIGINT');
  expect(await ended).toBe(0);
  expect(await readFile(out, 'utf8')).toMatch(/^\uFEFF"time","author","text","id"\r\n[\s\S]*,"iris","'=SUM\(A1\) \u202e""quoted""",/);

  // Error messages are sanitized too, because they can quote untrusted input.
  const { output: errorOutput, exitCode } = await runStarling(['track', 'moth', '--url', starling.url, '--out', '/nowhere/\u202e.csv']);
  expect([exitCode, errorOutput]).toEqual([2, expect.stringMatching(/--out: ENOENT[^\u202e]*$/)]);

  // A cursor from which the gateway cannot resume is reported as a gap.
  const posts = publicPosts(starling.url).read('long ago', new AbortController().signal)[Symbol.asyncIterator]();
  const { value: gap } = await posts.next();
  expect(gap).toMatchObject({ seen: 0, dropped: 1, cursor: expect.stringMatching(/^since /) });
});
