import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { extract } from 'tar';
import { expect, onTestFinished, test } from 'vitest';
import { gql } from '../support/graphql-client.ts';
import { clockSetTo } from '../support/released-version.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

// What a released version stored is opened by this one, and every answer is compared with the one that was given then. See test/released/README.md.

const released = (name: string) => fileURLToPath(new URL(`../released/${name}`, import.meta.url));
const expected = JSON.parse(await readFile(released('expected-v2.json'), 'utf8')) as Expected;
const handles = Object.keys(expected.passwords);

interface Expected {
  readonly passwords: Readonly<Record<string, string>>;
  readonly tokens: Readonly<Record<string, string>>;
  readonly deletedPost: string;
  readonly queries: Readonly<Record<'user' | 'publicTimeline' | 'homeTimeline' | 'statistics', string>>;
  readonly answers: { readonly statistics: { readonly runs: { readonly edges: readonly object[] } } };
}

/** Sessions end 30 days after they were made. The process believes that it is still that day, so that this test can run on any day. */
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

/** Asks everything that was asked then, as each user. */
async function answersOf(url: string, tokens: Readonly<Record<string, string>>) {
  const { queries } = expected;
  const ofEach = async <Answer>(ask: (handle: string) => Promise<Answer>) =>
    Object.fromEntries(await Promise.all(handles.map(async (handle) => [handle, await ask(handle)] as const)));
  // The newest run was made by the start of this test. The statistics follow the log, so it may not be there yet.
  const statistics = await eventually(async () => {
    const now = (await gql(url, queries.statistics)).statistics;
    return now.runs.edges.length > expected.answers.statistics.runs.edges.length && now;
  }, 'the statistics have the run of this start');
  statistics.runs.edges.shift();
  return {
    users: await ofEach(async (handle) => (await gql(url, queries.user, { h: handle })).user),
    homeTimelines: await ofEach(async (handle) => {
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

const withoutCursors = (answers: object): object =>
  JSON.parse(JSON.stringify(answers, (key, value: unknown) => (key === 'cursor' ? undefined : value))) as object;

async function expectSound(dataDirectory: string): Promise<void> {
  const verified = await runStarling(['verify', '--data', dataDirectory]);
  expect(verified, verified.output).toMatchObject({ exitCode: 0 });
}

test('the data directory of a release opens, answers as it did, and does so after a replay', async () => {
  const folder = await tempDir('released');
  await extract({ file: released('data-v2.tgz'), cwd: folder });
  const dataDirectory = join(folder, 'data');
  const node = await start(dataDirectory);
  // Sessions are in PostgreSQL, whose files are not in the fixture: only a backup keeps them.
  const tokens = Object.fromEntries(await Promise.all(handles.map(async (handle) => [handle, await logIn(node.url, handle)] as const)));
  expect(await answersOf(node.url, tokens)).toEqual(expected.answers);
  expect(await gql(node.url, 'query ($id: ID!) { post(id: $id) { id } }', { id: expected.deletedPost })).toEqual({ post: null });
  await expectSound(dataDirectory);

  const replayed = await runStarling(['replay', '--data', dataDirectory]);
  expect(replayed).toMatchObject({
    exitCode: 0,
    output: expect.stringMatching(/network: the rows are equal, swapped[\s\S]*statistics: the rows are equal, swapped/),
  });
  expect(await answersOf(node.url, tokens)).toEqual(expected.answers);
});

test('the backup of a release is restored, with its sessions, and answers as it did', async () => {
  const folder = await tempDir('released');
  const dataDirectory = join(folder, 'data');
  const restored = await runStarling(['restore', released('backup-v2.tar.gz'), '--data', dataDirectory]);
  expect(restored, restored.output).toMatchObject({ exitCode: 0 });
  const node = await start(dataDirectory);
  // A restored log is another log, and a cursor belongs to one log.
  expect(withoutCursors(await answersOf(node.url, expected.tokens))).toEqual(withoutCursors(expected.answers));
  await Promise.all(handles.map((handle) => logIn(node.url, handle)));
  await expectSound(dataDirectory);
});
