import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { cpuSecondsOf } from '../cpu.ts';
import { createPost, expected, homeTimeline } from '../documents.ts';
import { interleave, ratioResult } from '../harness.ts';
import type { Result, Target } from '../harness.ts';
import { startPeers } from '../peers/start.ts';
import type { Server } from '../peers/start.ts';
import type { UserSession, Testbed } from '../testbed.ts';

const scenario = 'peers';
const atLeast = (value: number): Target => ({ kind: 'at least', value });
const atMost = (value: number): Target => ({ kind: 'at most', value });

/** Compares Starling with two conventional designs on the same data: a PostgreSQL join and Redis lists. */
export async function measurePeers(testbed: Testbed): Promise<readonly Result[]> {
  const sessions = await testbed.sessions();
  const readers = await addReaders(testbed, sessions);
  const starling = await testbed.loaded();
  const { sql, redis, stop } = await startPeers(testbed, [...sessions, ...readers.few, ...readers.many]);
  try {
    return [
      ...(await comparePages(testbed, starling, sql, redis)),
      await compareReaders(testbed, 'CPU per page', starling, readers, atMost(1.5)),
      await compareReaders(testbed, 'Redis fan-out: CPU per page', redis, readers),
      await compareReaders(testbed, 'plain SQL: CPU per page', sql, readers),
      await compareArrival(testbed, starling, sql),
      ...(await comparePosts(testbed, starling, sql, redis)),
    ];
  } finally {
    await stop();
  }
}

interface Readers {
  readonly few: readonly UserSession[];
  readonly many: readonly UserSession[];
}

/** Adds users with few and with many follows, spread evenly. They skip the most followed user, whose followers are measured separately. */
async function addReaders(testbed: Testbed, sessions: readonly UserSession[]): Promise<Readers> {
  testbed.progress('peers: adding users with few and many follows');
  const { peers, commandsInFlight } = testbed.sizes;
  const system = await testbed.loaded();
  const { author } = await system.call('mostFollowed', undefined);
  const others = sessions.filter(({ handle }) => handle !== author);
  const lines = ['follower,followee'];
  const named = (follows: number) =>
    Array.from({ length: peers.readers }, (_, reader) => {
      const follower = `follows_${follows}_${reader}`;
      for (let index = 0; index < follows; index += 1)
        lines.push(`${follower},${others[(reader + Math.floor((index * others.length) / follows)) % others.length]!.handle}`);
      return follower;
    });
  const handles = { few: named(peers.few), many: named(peers.many) };
  const follows = join(testbed.folder, 'readers.csv');
  await writeFile(follows, lines.join('\n'));
  await system.call('importFiles', { follows, inFlight: commandsInFlight });
  await system.call('caughtUp', undefined);
  await system.call('vacuumed', undefined);
  return {
    few: await system.call('openSessions', { handles: handles.few }),
    many: await system.call('openSessions', { handles: handles.many }),
  };
}

async function comparePages(testbed: Testbed, starling: Server, sql: Server, redis: Server): Promise<readonly Result[]> {
  const { rounds, roundMs, warmUpMsMax, connections } = testbed.sizes;
  const plan = { connections, tokens: await testbed.tokens(), bodies: [homeTimeline], expect: expected.homeTimeline };
  let from = 0;
  const pages =
    ({ port }: Server) =>
    async () => {
      const { succeeded, perSecond } = await testbed.load({ ...plan, port, forMs: roundMs, from });
      from += succeeded;
      return perSecond;
    };
  testbed.progress('peers: warm-up');
  for (const { port } of [starling, sql, redis]) await testbed.load({ ...plan, port, forMs: warmUpMsMax, requestsMax: plan.tokens.length });
  testbed.progress('peers: home timelines');
  const about = { scenario, unit: 'pages/s' };
  return [
    ratioResult(
      { ...about, title: 'home timeline pages vs. Redis fan-out', target: atLeast(1.6), baselineDescription: 'lists of post ids in Redis' },
      await interleave(rounds, pages(redis), pages(starling)),
    ),
    ratioResult(
      { ...about, title: 'home timeline pages vs. plain SQL', baselineDescription: 'a join in PostgreSQL' },
      await interleave(rounds, pages(sql), pages(starling)),
    ),
  ];
}

/** Measures the CPU of all processes of a system, including its database. */
async function compareReaders(testbed: Testbed, what: string, { pid, port }: Server, readers: Readers, target?: Target): Promise<Result> {
  const { rounds, connections, peers } = testbed.sizes;
  const cpuOf = (sessions: readonly UserSession[]) => async () => {
    const before = await cpuSecondsOf(pid);
    const tokens = sessions.map(({ token }) => token);
    const plan = { port, connections, tokens, bodies: [homeTimeline], expect: expected.homeTimeline, forMs: peers.cpuMs };
    const { succeeded } = await testbed.load(plan);
    return ((await cpuSecondsOf(pid)) - before) * (1e6 / succeeded);
  };
  testbed.progress(`peers: ${what} with few and many follows`);
  await cpuOf(readers.many)();
  const [few, many] = [peers.few, peers.many].map((count) => count.toLocaleString('en-US'));
  return ratioResult(
    {
      scenario,
      title: `${what}, following ${many} vs. ${few}`,
      ...(target && { target }),
      unit: 'µs',
      baselineDescription: `a user who follows ${few}`,
    },
    await interleave(rounds, cpuOf(readers.few), cpuOf(readers.many)),
  );
}

async function compareArrival(testbed: Testbed, starling: Server, sql: Server): Promise<Result> {
  const { rounds, connections } = testbed.sizes;
  const { author, followers } = await (await testbed.loaded()).call('mostFollowed', undefined);
  const tokens = new Map((await testbed.sessions()).map(({ handle, token }) => [handle, token]));
  const arrival =
    ({ port }: Server) =>
    () =>
      testbed.arrival({
        port,
        connections,
        author: tokens.get(author)!,
        followers: followers.map((handle) => tokens.get(handle)!),
        text: `News for everybody: ${randomUUID()}`,
      });
  testbed.progress('peers: a post to all followers');
  return ratioResult(
    {
      scenario,
      title: `time until all ${followers.length.toLocaleString('en-US')} followers have read a post vs. plain SQL`,
      target: atMost(1),
      unit: 'ms',
      baselineDescription: 'a join in PostgreSQL',
    },
    await interleave(rounds, arrival(sql), arrival(starling)),
  );
}

async function comparePosts(testbed: Testbed, starling: Server, sql: Server, redis: Server): Promise<readonly Result[]> {
  const { rounds, roundMs, connections } = testbed.sizes;
  const tokens = await testbed.tokens();
  const bodies = testbed.texts.map(createPost);
  let from = 0;
  const posts =
    ({ port }: Server) =>
    async () => {
      const { succeeded, perSecond } = await testbed.load({
        port,
        connections,
        tokens,
        bodies,
        expect: expected.mutation,
        forMs: roundMs,
        from,
      });
      from += succeeded;
      return perSecond;
    };
  testbed.progress('peers: posts');
  for (const server of [starling, sql, redis]) await posts(server)();
  const about = { scenario, unit: 'posts/s' };
  return [
    ratioResult(
      { ...about, title: 'durable posts vs. plain SQL', target: atLeast(1), baselineDescription: 'an INSERT' },
      await interleave(rounds, posts(sql), posts(starling)),
    ),
    ratioResult(
      { ...about, title: 'durable posts vs. Redis fan-out', baselineDescription: 'pushes to the lists of all followers, synced' },
      await interleave(rounds, posts(redis), posts(starling)),
    ),
  ];
}
