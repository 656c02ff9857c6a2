import { readdir, readFile, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { password } from '../support/lived-in/people.ts';
import { gql, gqlResponse } from '../support/graphql-client.ts';
import { livedInData, createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { endOrphans, launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const login = `mutation ($handle: String!) { login(input: { handle: $handle, password: "${password}" }) { token userErrors { code } } }`;
const countsQuery = `{ user(handle: "u1") { followerCount postCount } statistics { runs(first: 1) { edges { node { byType { type amount } } } } amount } }`;

/** A broad sample of what one user sees, on a site with inactive accounts, blocks and mutes. */
const viewQuery = `{
  viewer { followerCount followingCount postCount followers { edges { node { handle } } } following { edges { node { handle } } } }
  homeTimeline(first: 20) { edges { repostedBy { handle } node { text likeCount likedBy { edges { node { handle } } } } } }
  notifications(first: 20) { edges { node { kind actor { handle } } } } bookmarkedPosts { edges { node { text } } }
  blockedUsers { edges { node { handle } } } mutedUsers { edges { node { handle } } }
  search(text: "birds", type: HASHTAGS) { edges { node { ... on Hashtag { tag postCount } } } }
}`;

interface Sources {
  readonly folder: string;
  readonly dataDirectory: string;
  readonly follows: string;
  readonly posts: string;
}

/** Writes import files in which everyone follows u1 and one random user. Ten post texts appear twice. */
async function createSources(users: number, posts: number): Promise<Sources> {
  const folder = await tempDir('data');
  const random = seededRandom(7);
  const pairs = new Set<string>();
  for (let user = 2; user <= users; user++) {
    pairs.add(`${user}\t1`);
    const other = 2 + Math.floor(random.float() * (users - 1));
    if (other !== user) pairs.add(`${user}\t${other}`);
  }
  const follows = join(folder, 'follows.tsv.gz');
  await writeFile(follows, gzipSync(`follower\tfollowee\n${[...pairs].join('\n')}\n`));
  const path = join(folder, 'posts.txt');
  await writeFile(path, Array.from({ length: posts }, (_, index) => `post ${index % (posts - 10)} 🐦\n`).join(''));
  return { folder, dataDirectory: await createLivedInData(join(folder, 'data')), follows, posts: path };
}

const importArguments = ({ dataDirectory, follows, posts }: Sources) => [
  'import',
  '--data',
  dataDirectory,
  '--follows',
  follows,
  '--posts',
  posts,
];

async function start(dataDirectory: string) {
  const node = await startStarling({ dataDirectory });
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(dataDirectory);
  });
  return node;
}

async function countFollows({ follows }: Sources): Promise<number> {
  return (
    gunzipSync(await readFile(follows))
      .toString()
      .trim()
      .split('\n').length - 1
  );
}

/** Counts the events of each type across all runs. */
async function countEvents(url: string): Promise<Record<string, number>> {
  const { statistics } = await gql(url, '{ statistics { runs(first: 100) { edges { node { byType { type amount } } } } } }');
  const sums: Record<string, number> = {};
  for (const { node } of statistics.runs.edges) for (const { type, amount } of node.byType) sums[type] = (sums[type] ?? 0) + amount;
  return sums;
}

describe('import', () => {
  test('creates no data directory in a dry run, or for a missing file', async () => {
    const folder = await tempDir('dry-run');
    const posts = join(folder, 'posts.csv');
    await writeFile(posts, 'author,text,is_private,stars\nada,One,false,5\nada,Two,true,4\n');
    const run = (...args: string[]) => runStarling(['import', '--data', join(folder, 'data'), '--posts', ...args]);
    const output = expect.stringMatching(/Would import 1 user, 0 follows and 1 post.*"is_private".*posts.csv: stars/s);
    expect(await run(posts, '--dry-run')).toMatchObject({ exitCode: 0, output });
    expect(await run(`${posts}.missing`)).toMatchObject({ exitCode: 1, output: expect.stringContaining('no such file') });
    expect(await readdir(folder)).toEqual(['posts.csv']);
  });

  test('imports files, and creates no duplicates when repeated against a running node', async () => {
    const sources = await createSources(60, 150);
    const follows = await countFollows(sources);
    const first = await runStarling([...importArguments(sources), '--password', password]);
    expect(first).toMatchObject({ exitCode: 0, output: expect.stringContaining(`Imported 60 users, ${follows} follows and 150 posts`) });
    const node = await start(sources.dataDirectory);
    const again = await runStarling(importArguments(sources));
    expect(again).toMatchObject({
      exitCode: 0,
      output: expect.stringContaining(`${follows + 150} of the follows, posts and reactions had been imported before`),
    });
    expect(await countEvents(node.url)).toEqual({ UserRegistered: 60, UserFollowed: follows, PostCreated: 150 });
    expect((await gql(node.url, countsQuery)).user).toMatchObject({ followerCount: 59 });
    expect((await gql(node.url, login, { handle: 'u17' })).login).toEqual({ token: expect.any(String), userErrors: [] });
  });

  test('resumes after the node was killed', async () => {
    const sources = await createSources(400, 1_500);
    const follows = await countFollows(sources);
    const node = await start(sources.dataDirectory);
    const killed = runStarling([...importArguments(sources), '--in-flight', '4']);
    // Kill the node partway through the import.
    await eventually(async () => ((await countEvents(node.url))['UserRegistered'] ?? 0) > 20, 'some users are imported');
    await node.kill();
    expect(await killed).toMatchObject({ exitCode: 1, output: expect.stringContaining('was lost before the job finished') });
    const finished = await runStarling(importArguments(sources));
    expect(finished).toMatchObject({ exitCode: 0, output: expect.stringContaining('already had an account') });
    const again = await start(sources.dataDirectory);
    expect(await countEvents(again.url)).toEqual({ UserRegistered: 400, UserFollowed: follows, PostCreated: 1_500 });
  });

  test('is cancelled in the node when its client is interrupted', async () => {
    const sources = await createSources(400, 1_500);
    const node = await start(sources.dataDirectory);
    const client = launchStarling([...importArguments(sources), '--in-flight', '1']);
    await eventually(async () => ((await countEvents(node.url))['UserRegistered'] ?? 0) > 20, 'some users are imported');
    client.child.kill('SIGINT');
    expect(await client.ended).toBe(130);
    expect(client.output()).toContain('cancelled');
    // The canceled import releases its lock.
    const next = await eventually(
      async () => {
        const attempt = await runStarling(importArguments(sources));
        return attempt.output.includes('another import is running') ? undefined : attempt;
      },
      'the node accepts another import',
      60_000,
    );
    expect(next).toMatchObject({ exitCode: 0, output: expect.stringContaining('already had an account') });
  });

  test('reports the invalid line and imports nothing', async () => {
    const sources = await createSources(60, 150);
    const node = await start(sources.dataDirectory);
    const cases: readonly (readonly [file: 'follows' | 'posts', content: string | Uint8Array, message: RegExp])[] = [
      ['follows', 'follower\tfollowee\n1\t2\n1\tx\n', /follows\.tsv\.gz:3: this file identifies users by number, but "x" is not a number/],
      ['follows', (await readFile(sources.follows)).subarray(0, 200), /the gzip data ends too soon/],
      ['posts', `${'fine\n'.repeat(3)}\u200B\n`, /posts\.txt:4: the post has no visible characters/],
      ['posts', 'fine\n"Coffee, then code"\n', /posts\.txt:2: the post is in quotation marks: pass --posts-format/],
      ['posts', Buffer.from([0x61, 0x0a, 0xc3, 0x28, 0x0a]), /posts\.txt:2: not UTF-8/],
    ];
    const good = { follows: await readFile(sources.follows), posts: await readFile(sources.posts) };
    for (const [file, content, message] of cases) {
      await writeFile(sources[file], content);
      expect(await runStarling(importArguments(sources))).toMatchObject({ exitCode: 1, output: expect.stringMatching(message) });
      await writeFile(sources[file], good[file]);
    }
    expect(await countEvents(node.url)).toEqual({});
  });
});

describe('backup and restore', () => {
  test('preserve users, posts and sessions, and reject damaged files and existing targets', async () => {
    const folder = await tempDir('backup');
    const dataDirectory = await createLivedInData(join(folder, 'data'));
    const node = await start(dataDirectory);
    const { token } = (await gql(node.url, login, { handle: 'ada' })).login as { token: string };
    const before = await gql(node.url, viewQuery, {}, token);
    expect(before.notifications.edges.length).toBeGreaterThan(10);
    const file = join(folder, 'backup.tar.gz');
    expect(await runStarling(['backup', file, '--data', dataDirectory])).toMatchObject({
      exitCode: 0,
      output: expect.stringContaining('and 1 session to'),
    });
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    expect(await runStarling(['backup', file, '--data', dataDirectory])).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining('already exists'),
    });
    expect(await runStarling(['restore', file, '--data', dataDirectory])).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining('is in use by another process'),
    });
    const mistyped = join(folder, 'dota');
    for (const command of [['backup', join(folder, 'empty.tar.gz')], ['replay']])
      expect(await runStarling([...command, '--data', mistyped])).toMatchObject({
        exitCode: 1,
        output: expect.stringContaining(`there is no Starling data directory at ${mistyped}`),
      });
    const { posts } = (await gql(node.url, '{ user(handle: "ben") { posts(first: 1) { edges { cursor } } } }')).user;
    const { position } = (await gql(node.url, 'mutation { createPost(input: { text: "too late" }) { position } }', {}, token)).createPost;
    await node.stop();
    expect(await runStarling(['restore', file, '--data', dataDirectory])).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining('is not empty, and a restore never overwrites data'),
    });

    // Simulate a missing DATABASE_URL. A backup without the sessions would look complete, so it must fail.
    const postgres = join(dataDirectory, 'postgres');
    await rename(postgres, `${postgres}-elsewhere`);
    expect(await runStarling(['backup', file, '--force', '--data', dataDirectory])).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining('set DATABASE_URL'),
    });
    await rename(`${postgres}-elsewhere`, postgres);

    const restored = join(folder, 'restored');
    const bytes = await readFile(file);
    for (const [name, damaged] of [
      ['cut', bytes.subarray(0, 3_000)],
      ['altered', Buffer.from(bytes).fill(0x41, 2_000, 2_100)],
      ['no-backup', Buffer.from('hello')],
    ] as const) {
      await writeFile(join(folder, name), damaged);
      expect(await runStarling(['restore', join(folder, name), '--data', restored])).toMatchObject({
        exitCode: 1,
        output: expect.stringContaining('the file is damaged'),
      });
    }
    expect(await runStarling(['restore', file, '--data', restored])).toMatchObject({
      exitCode: 0,
      output: expect.stringContaining('Restored'),
    });

    const again = await start(restored);
    await eventually(async () => (await fetch(`${again.url}/readyz`)).status === 200, 'the read models are rebuilt');
    // Counts that involve deleted accounts are updated asynchronously.
    await expect.poll(() => gql(again.url, viewQuery, {}, token), { timeout: 30_000 }).toEqual(before);
    expect((await gql(again.url, login, { handle: 'ben' })).login.userErrors).toEqual([]);
    expect((await gql(again.url, login, { handle: 'eve' })).login.userErrors).toEqual([{ code: 'account-suspended' }]);
    // Earlier positions and cursors might refer to events that are not in the backup.
    for (const [query, given] of [
      ['query ($given: Position!) { publicTimeline(first: 1, atLeast: $given) { edges { cursor } } }', position],
      ['query ($given: String!) { user(handle: "ben") { posts(first: 1, after: $given) { edges { cursor } } } }', posts.edges[0].cursor],
    ])
      expect((await gqlResponse(again.url, query, { given })).errors).toMatchObject([{ extensions: { code: 'CURSOR_INVALID' } }]);
  });
});

describe('replay', () => {
  test('reports equal and differing tables, and supports --force and --rollback', async () => {
    const dataDirectory = await livedInData('replay');
    const node = await start(dataDirectory);
    const replay = (...args: string[]) => runStarling(['replay', ...args, '--data', dataDirectory]);
    expect(await replay()).toMatchObject({
      exitCode: 0,
      output: expect.stringMatching(
        /events\/s\n(?:(?:network|search|statistics): the rows are equal, swapped\n {2}[\d,]+ rows? in \d+ tables\n){3}/,
      ),
    });

    const database = await openDatabase(
      { host: join(dataDirectory, 'postgres', 'socket'), user: 'starling', database: 'postgres' },
      { logger: silentLogger },
    );
    await database.query({ text: `update ${live}.users set name = 'somebody else' where handle = 'ben'` }).finally(() => database.close());
    const different = await replay('network');
    // The tables go to standard output and the rest to standard error, so their order is not defined.
    expect(different).toMatchObject({
      exitCode: 1,
      output: expect.stringMatching(/network: ROWS DIFFER\n.*\n {2}DIFFERENT users: 74 rows live, 74 rebuilt/),
    });
    expect(different.output).toContain('Nothing was swapped');
    const name = async () => (await gql(node.url, '{ user(handle: "ben") { name } }')).user.name as string;
    expect(await name()).toBe('somebody else');
    expect(await replay('network', '--force')).toMatchObject({
      exitCode: 0,
      output: expect.stringContaining('network: ROWS DIFFER, swapped'),
    });
    expect(await name()).toBe('Ben Okoro');
    expect(await replay('network', '--rollback')).toMatchObject({
      exitCode: 0,
      output: expect.stringContaining('Rolled back: network, search.'),
    });
    expect(await name()).toBe('somebody else');
    await node.stop();
    // The command also works without a running node.
    expect(await replay('network', '--force')).toMatchObject({ exitCode: 0, output: expect.stringContaining('swapped') });
  });
});
