import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parsePosition } from '../../src/events/position.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { subscribeLive } from '../support/live-entries.ts';
import { isRunning, postgresPidOf } from '../support/postgres-of.ts';
import { endOrphans, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createRetryingClient, type RetryingClient } from '../support/retrying-client.ts';
import { canMount, fill, mountDisk } from '../support/small-disk.ts';
import { eventually } from '../support/wait-for.ts';
import { readWholeLog } from '../support/whole-log.ts';
import { journalAreaBytes } from '../../src/events/lmdb/journal/journal.ts';
import { readdir, rm } from 'node:fs/promises';
import { formOf, sample, upload } from '../support/images.ts';

interface Edge {
  readonly cursor: string;
  readonly node: { readonly id: string };
}

interface Page {
  readonly edges: readonly Edge[];
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
}

const homeSubscription = 'subscription ($since: Position) { homeTimeline(since: $since) { cursor node { id } } }';

async function startNode(dataDirectory: string, env = {}): Promise<StarlingProcess> {
  const node = await startStarling({ dataDirectory, env });
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(dataDirectory);
  });
  return node;
}

/** Creates writers and a reader who follows them. */
async function startWriters(node: StarlingProcess, count: number) {
  const reader = await register(node.url, 'reader');
  const writers = Array.from({ length: count }, (_, index) => createRetryingClient({ handle: `writer_${index}`, url: () => node.url }));
  for (const writer of writers) {
    await writer.command('register', { handle: writer.handle, password: 'correct horse battery' });
    const follow = 'mutation ($handle: String!) { follow(input: { handle: $handle }) { userErrors { code } } }';
    await gql(node.url, follow, { handle: writer.handle }, reader.token);
  }
  return { reader, writers };
}

async function writeUntil(isDone: () => boolean, writer: RetryingClient): Promise<void> {
  for (let number = 1; !isDone(); number += 1) await writer.command('createPost', { text: `${writer.handle} ${number}` });
}

const acknowledgedPosts = (writers: readonly RetryingClient[]) =>
  writers.flatMap((writer) => writer.acknowledged.flatMap(({ postId }) => postId ?? []));

/** Returns the ids of all posts in the home timeline. */
async function homeOf(url: string, token: string): Promise<string[]> {
  const query = '($after: String) { homeTimeline(first: 100, after: $after) { edges { node { id } } pageInfo { hasNextPage endCursor } } }';
  const ids: string[] = [];
  for (let after: string | null = null; ;) {
    const { homeTimeline }: { homeTimeline: Page } = await gql(url, `query ${query}`, { after }, token);
    ids.push(...homeTimeline.edges.map((edge: Edge) => edge.node.id));
    if (!homeTimeline.pageInfo.hasNextPage) return ids;
    after = homeTimeline.pageInfo.endCursor;
  }
}

test('recovers from a PostgreSQL crash under load without losing or duplicating posts', async () => {
  const data = await livedInData('pg');
  const node = await startNode(data);
  const { reader, writers } = await startWriters(node, 3);
  const live = subscribeLive<Edge>(node.webSocketUrl, 'homeTimeline', { query: homeSubscription }, reader.token);
  await live.connected;
  let isDone = false;
  const writing = writers.map((writer) => writeUntil(() => isDone, writer));
  const errors = new Set<string>();
  const read = async () => {
    // The timeline can come from memory, but the notifications need PostgreSQL.
    const query = '{ homeTimeline(first: 5) { edges { node { author { handle } } } } notifications { edges { cursor } } }';
    const response = await gqlResponse(node.url, query, {}, reader.token);
    for (const error of response.errors) errors.add(`${error.extensions?.code}: ${error.message}`);
    return response;
  };

  for (let crash = 1; crash <= 2; crash += 1) {
    const before = acknowledgedPosts(writers).length;
    await eventually(() => acknowledgedPosts(writers).length >= before + 20, 'posts are acknowledged');
    const pid = (await postgresPidOf(data))!;
    process.kill(pid, 'SIGKILL');
    const hasRestarted = async () => (await read()).errors.length === 0 && ![pid, undefined].includes(await postgresPidOf(data));
    await eventually(hasRestarted, 'PostgreSQL has restarted', 30_000, 1);
  }
  isDone = true;
  await Promise.all(writing);
  const messages = new Set([...errors, ...writers.flatMap((writer) => [...writer.errors])]);
  for (const error of messages) expect(error).toMatch(/^(?:OVERLOADED: The database is temporarily unavailable|NOT_CAUGHT_UP: )/);

  const expected = acknowledgedPosts(writers).toSorted();
  await eventually(async () => (await homeOf(node.url, reader.token)).length >= expected.length, 'the read model has caught up');
  expect((await homeOf(node.url, reader.token)).toSorted()).toEqual(expected);
  await eventually(() => live.entries.length >= expected.length, 'all subscription events have arrived');
  expect(live.entries.map((edge) => edge.node.id).toSorted()).toEqual(expected);
  expect(live.failure).toBeUndefined();
  expect((await fetch(`${node.url}/readyz`)).status).toBe(200);
  const replayed = await runStarling(['replay', '--data', data]);
  expect(replayed.exitCode, replayed.output).toBe(0);
});

test('preserves read-your-writes after a PostgreSQL crash on an idle site', async () => {
  const data = await livedInData('crash');
  const node = await startNode(data);
  const alma = createRetryingClient({ handle: 'alma', url: () => node.url });
  await alma.command('register', { handle: 'alma', password: 'correct horse battery' });
  for (let crash = 1; crash <= 2; crash += 1) {
    const done = await alma.command('createPost', { text: `post ${crash}` });
    if (typeof done === 'string') throw new Error(done);
    const pid = (await postgresPidOf(data))!;
    process.kill(pid, 'SIGKILL');
    await eventually(async () => (await postgresPidOf(data)) !== pid, 'PostgreSQL has restarted', 30_000);
    const query = 'query ($atLeast: Position) { user(handle: "alma", atLeast: $atLeast) { postCount } }';
    const response = await eventually(
      async () => {
        const { data: shown, errors } = await gqlResponse(node.url, query, { atLeast: done.position });
        return errors.length === 0 && shown;
      },
      'a response without errors',
      30_000,
      1,
    );
    expect(response).toEqual({ user: { postCount: crash } });
  }
});

test('SIGTERM under load keeps all acknowledged writes and stops PostgreSQL', async () => {
  const data = await livedInData('term');
  const node = await startNode(data);
  const postgres = (await postgresPidOf(data))!;
  const token = await tokenOf(node.url, 'ada');
  const acknowledged: string[] = [];
  const errorCodes = new Set<string>();
  const query = 'mutation ($text: String!) { createPost(input: { text: $text }) { post { id } position userErrors { code } } }';
  const writing = Array.from({ length: 16 }, async (_, writer) => {
    for (let number = 0; ; number += 1) {
      const response = await gqlResponse(node.url, query, { text: `${writer}/${number}` }, token).catch((cause: Error) => cause);
      // A refused or closed connection means that the node is stopping.
      if (response instanceof Error) return;
      if (response.data?.createPost?.post) acknowledged.push(response.data.createPost.post.id);
      for (const { extensions } of response.errors) errorCodes.add(extensions?.code ?? 'none');
    }
  });
  await eventually(() => acknowledged.length >= 100, 'the load runs');
  expect(await node.stop('SIGTERM')).toBe(0);
  await Promise.all(writing);
  expect([...errorCodes].filter((code) => code !== 'OVERLOADED' && code !== 'NOT_CAUGHT_UP')).toEqual([]);
  expect(await isRunning(postgres)).toBe(false);
  expect(await postgresPidOf(data)).toBeUndefined();

  const log = await readWholeLog(data);
  const inLog = log.events('PostCreated').map(({ postId }) => postId as string);
  expect(new Set(inLog).size).toBe(inLog.length);
  expect(acknowledged.filter((id) => !inLog.includes(id))).toEqual([]);
  expect(log.commits.at(-1)!.events).toMatchObject([{ type: 'RunEnded' }]);
});

test('a thousand subscribers catch up after a restart without reading the log', async () => {
  const data = await livedInData('back');
  const first = await startNode(data);
  const token = await tokenOf(first.url, 'ada');
  const post = async (url: string, text: string) =>
    (await gql(url, 'mutation ($text: String!) { createPost(input: { text: $text }) { post { id } position } }', { text }, token))
      .createPost;
  const before = await Promise.all(Array.from({ length: 200 }, (_, number) => post(first.url, `before ${number}`)));
  const since = before.reduce(
    (latest, { position }) => (commitOf(position) > commitOf(latest) ? position : latest),
    before[0].position,
  ) as string;
  await first.stop();

  const node = await startNode(data);
  const missed = [await post(node.url, 'missed 1'), await post(node.url, 'missed 2')];
  const hasAllSnapshots = async () => (await readdir(join(data, 'snapshots'), { recursive: true })).join().includes('complete.snapshot');
  await eventually(hasAllSnapshots, 'the node has built the actor snapshots from the log', 30_000);
  const read = await commitsRead(node);
  const subscribers = Array.from({ length: 1_000 }, () =>
    subscribeLive<Edge>(node.webSocketUrl, 'homeTimeline', { query: homeSubscription, variables: { since } }, token),
  );
  await eventually(() => subscribers.every(({ entries }) => entries.length >= 2), 'all subscribers receive the missed posts', 60_000, 50);
  const now = await post(node.url, 'now');
  await eventually(() => subscribers.every(({ entries }) => entries.length >= 3), 'all subscribers receive the new post', 30_000, 50);
  const expected = JSON.stringify([...missed, now].map((each) => each.post.id));
  const seen = new Set(subscribers.map(({ entries }) => JSON.stringify(entries.map((edge) => edge.node.id))));
  expect([...seen]).toEqual([expected]);
  expect(await commitsRead(node)).toBe(read);
});

function commitOf(position: string): number {
  return parsePosition(position)!.commit;
}

async function commitsRead(node: StarlingProcess): Promise<number> {
  const metrics = await (await fetch(`${node.url}/metrics`)).text();
  return Number(/^starling_log_commits_read_total (\d+)$/m.exec(metrics)![1]);
}

test.skipIf(!canMount())(
  'reports a full disk, loses no acknowledged write, and resumes when space is freed (needs to mount a tmpfs)',
  async () => {
    const disk = await mountDisk('size=160m');
    const data = join(disk, 'data');
    const node = await startNode(data);
    const { token } = await register(node.url, 'alma');
    const acknowledged: string[] = [];
    // Combining marks make each post several kilobytes long.
    const largeText = (number: number) => `${number} ${'e\u0301\u0302\u0303\u0304\u0306'.repeat(480)}`;
    // Do not select the post: that would wait for the read model, whose disk is full too.
    const query = 'mutation ($text: String!) { createPost(input: { text: $text }) { position userErrors { code } } }';
    let number = 0;
    const post = async () => {
      const response = await gqlResponse(node.url, query, { text: largeText((number += 1)) }, token);
      expect(response.data?.createPost?.userErrors ?? []).toEqual([]);
      if (response.data?.createPost?.position) acknowledged.push(largeText(number));
      return response;
    };
    expect((await post()).errors).toEqual([]);

    const ballast = join(disk, 'ballast');
    await fill(ballast);
    // Writes succeed until the preallocated journal is full.
    let response = await post();
    while (response.data?.createPost?.position) response = await post();
    expect(acknowledged.length).toBeGreaterThan(journalAreaBytes / 10_000);
    expect(response.errors).toMatchObject([
      {
        message: 'Your change was not saved, because the server is temporarily unavailable. Try again.',
        path: ['createPost'],
        extensions: { code: 'OVERLOADED', retryAfterMs: 1_000 },
      },
    ]);
    expect((await fetch(`${node.url}/healthz`)).status).toBe(200);
    const cause = 'the event log is not writable: its disk is full. Free some space, and writes will resume';
    const readiness = await fetch(`${node.url}/readyz`);
    expect([readiness.status, await readiness.json()]).toEqual([
      503,
      expect.objectContaining({ problems: expect.arrayContaining([cause]) }),
    ]);
    const status = await runStarling(['status', '--data', data]);
    expect(status).toMatchObject({
      exitCode: 1,
      output: expect.stringMatching(/NOT WELL\n {2}the event log is not writable: its disk is full/),
    });

    await rm(ballast);
    await eventually(async () => (await post()).errors.length === 0, 'posts are accepted again', 30_000);
    const posts = async (after: string | null) =>
      (
        await gql(
          node.url,
          'query ($after: String) { viewer { postCount posts(first: 100, after: $after) { edges { cursor node { text } } } } }',
          { after },
          token,
        )
      ).viewer as { postCount: number; posts: { edges: { cursor: string; node: { text: string } }[] } };
    await eventually(async () => (await posts(null)).postCount >= acknowledged.length, 'the read model has caught up', 30_000);
    const read: string[] = [];
    for (let page = (await posts(null)).posts.edges; page.length > 0; page = (await posts(page.at(-1)!.cursor)).posts.edges)
      read.push(...page.map(({ node: { text } }) => text));
    expect(read.toReversed()).toEqual(acknowledged);
    expect((await fetch(`${node.url}/readyz`)).status).toBe(200);
    const replayed = await runStarling(['replay', '--data', data]);
    expect(replayed.exitCode, replayed.output).toBe(0);
    expect(await node.stop()).toBe(0);
    expect((await readWholeLog(data)).events('PostCreated').map(({ text }) => text)).toEqual(acknowledged);
  },
);

test.skipIf(!canMount())('explains why a data directory is not writable (needs to mount a tmpfs)', async () => {
  const disk = await mountDisk('size=1m,ro');
  const result = await runStarling(['start', '--data', join(disk, 'data'), '--port', '0']);
  expect(result.output).toContain(`the data directory ${disk}/data cannot be used: its file system is read-only`);
  expect(result.exitCode).toBe(1);
});

test.skipIf(!canMount())(
  'uploads keep a reserve of disk space, and a disk that fills up fails only the current upload (needs to mount a tmpfs)',
  async () => {
    const disk = await mountDisk('size=200m');
    const resize = (size: string) => execFileSync('mount', ['-o', `remount,size=${size}`, disk]);
    const incoming = () => readdir(join(disk, 'incoming'));
    const node = await startNode(await livedInData('full'), { STARLING_MEDIA: disk });
    const token = await tokenOf(node.url, 'ada');
    expect((await upload(node.url, token)).status).toBe(503);
    await eventually(() => node.output().includes('the media disk is nearly full'), 'the log says why');

    resize('300m');
    const form = new Response(formOf(Buffer.concat([sample('location.jpg'), Buffer.alloc(2 ** 20)])));
    async function* slowly() {
      const bytes = Buffer.from(await form.arrayBuffer());
      yield bytes.subarray(0, 500);
      await eventually(async () => (await incoming()).length, 'the upload has begun');
      resize('64k');
      yield bytes.subarray(500);
    }
    const headers = { ...Object.fromEntries(form.headers), authorization: `Bearer ${token}` };
    const request = { method: 'POST', headers, body: slowly() as never, duplex: 'half' } as const;
    expect((await fetch(`${node.url}/media`, request)).status).toBe(503);
    expect(await incoming()).toEqual([]);
    resize('300m');
    expect((await upload(node.url, token)).status).toBe(200);
  },
);
