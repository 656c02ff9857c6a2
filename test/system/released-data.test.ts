import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { extract } from 'tar';
import { expect, onTestFinished, test } from 'vitest';
import { eraseUpgraded } from '../released/erase.ts';
import { readReleased, releasedPath } from '../released/sets.ts';
import { gql } from '../support/graphql-client.ts';
import { clockSetTo } from '../support/released-version.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

// Opens the set v2, and compares every response with the recorded one. See test/released/README.md.

const expected = JSON.parse(readReleased('expected-v2.json')) as Expected;
const handles = Object.keys(expected.passwords);
const deletedTexts = [' backslashes'];

interface Expected {
  readonly passwords: Readonly<Record<string, string>>;
  readonly tokens: Readonly<Record<string, string>>;
  readonly deletedPost: string;
  readonly queries: Readonly<Record<'user' | 'publicTimeline' | 'homeTimeline' | 'statistics', string>>;
  readonly answers: { readonly statistics: { readonly runs: { readonly edges: readonly object[] } } };
}

/** Sessions expire after 30 days, so the process's clock is set to the day of the recording. */
const env = clockSetTo(Date.parse('2026-12-17T19:00:00Z'));

async function start(dataDirectory: string) {
  const node = await startStarling({ dataDirectory, env });
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(dataDirectory);
  });
  await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the read models are built', 30_000, 50);
  return node;
}

/** Repeats the recorded queries as each user. */
async function fetchResponses(url: string, tokens: Readonly<Record<string, string>>) {
  const { queries } = expected;
  const forEachUser = async <Result>(load: (handle: string) => Promise<Result>) =>
    Object.fromEntries(await Promise.all(handles.map(async (handle) => [handle, await load(handle)] as const)));
  // Starting the node added a run, with the events of the upgrade and of any erasure. Wait for it to appear in the statistics, then remove it.
  const statistics = await eventually(async () => {
    // The totals and the runs are separate statements, so they agree only if no event arrives in between.
    const [now, later] = [(await gql(url, queries.statistics)).statistics, (await gql(url, queries.statistics)).statistics];
    return now.runs.edges.length > expected.answers.statistics.runs.edges.length && isDeepStrictEqual(now, later) && now;
  }, 'the statistics include the new run');
  const { node: newRun } = statistics.runs.edges.shift();
  statistics.amount -= newRun.amount;
  statistics.elapsedSeconds = Number((statistics.elapsedSeconds - newRun.elapsedSeconds).toFixed(3));
  statistics.speed = statistics.amount / statistics.elapsedSeconds;
  return {
    users: await forEachUser(async (handle) => (await gql(url, queries.user, { h: handle })).user),
    homeTimelines: await forEachUser(async (handle) => {
      const { viewer, homeTimeline } = await gql(url, queries.homeTimeline, {}, tokens[handle]);
      expect(viewer).toEqual({ handle });
      return homeTimeline;
    }),
    publicTimeline: (await gql(url, queries.publicTimeline)).publicTimeline,
    statistics,
  };
}

async function logIn(url: string, handle: string): Promise<string> {
  const document = 'mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }';
  const { login } = await gql(url, document, { input: { handle, password: expected.passwords[handle] } });
  expect(login).toEqual({ token: expect.any(String), userErrors: [] });
  return login.token;
}

const withoutCursors = (responses: object): object =>
  JSON.parse(JSON.stringify(responses, (key, value: unknown) => (key === 'cursor' ? undefined : value))) as object;

async function expectSound(dataDirectory: string): Promise<void> {
  const verified = await runStarling(['verify', '--data', dataDirectory]);
  expect(verified, verified.output).toMatchObject({ exitCode: 0 });
}

test('a released data directory returns the recorded responses, before and after a replay and an erasure', async () => {
  const folder = await tempDir('released');
  await extract({ file: releasedPath('data-v2.tgz'), cwd: folder });
  const dataDirectory = join(folder, 'data');
  const node = await start(dataDirectory);
  // Sessions are in PostgreSQL, whose files are not in the fixture: only a backup keeps them.
  const tokens = Object.fromEntries(await Promise.all(handles.map(async (handle) => [handle, await logIn(node.url, handle)] as const)));
  expect(await fetchResponses(node.url, tokens)).toEqual(expected.answers);
  expect(await gql(node.url, 'query ($id: ID!) { post(id: $id) { id } }', { id: expected.deletedPost })).toEqual({ post: null });
  await expectSound(dataDirectory);

  const replayed = await runStarling(['replay', '--data', dataDirectory]);
  expect(replayed).toMatchObject({
    exitCode: 0,
    output: expect.stringMatching(/network: the rows are equal, swapped[\s\S]*statistics: the rows are equal, swapped/),
  });
  expect(await fetchResponses(node.url, tokens)).toEqual(expected.answers);

  await eraseUpgraded(dataDirectory, env, { deletedTexts });
  expect(await fetchResponses(node.url, tokens)).toEqual(expected.answers);
  await expectSound(dataDirectory);
});

test('a released backup restores its sessions and returns the recorded responses', async () => {
  const folder = await tempDir('released');
  const dataDirectory = join(folder, 'data');
  const restored = await runStarling(['restore', releasedPath('backup-v2.tar.gz'), '--data', dataDirectory]);
  expect(restored, restored.output).toMatchObject({ exitCode: 0 });
  const node = await start(dataDirectory);
  // A restored log has a new id, so its cursors differ.
  expect(withoutCursors(await fetchResponses(node.url, expected.tokens))).toEqual(withoutCursors(expected.answers));
  await eraseUpgraded(dataDirectory, env, { deletedTexts });
  expect(withoutCursors(await fetchResponses(node.url, expected.tokens))).toEqual(withoutCursors(expected.answers));
  await Promise.all(handles.map((handle) => logIn(node.url, handle)));
  await expectSound(dataDirectory);
});
