import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createPost, expected, homeTimeline } from '../documents.ts';
import { atLeast, atMost, type Result, type Target } from '../harness.ts';
import { httpSide, type Requests } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import type { HttpServer } from '../measure/server.ts';
import { cpuMicrosOf, measureSides, type Measurement, type Side } from '../measure/sides.ts';
import { startPeers } from '../peers/start.ts';
import type { UserSession, Testbed } from '../testbed.ts';

const scenario = 'peers';

type Servers = Readonly<Record<'starling' | 'sql' | 'redis', HttpServer>>;

/** Compares Starling with conventional designs on the same data: PostgreSQL, with and without the features of a post, and Redis lists. */
export async function* measurePeers(testbed: Testbed): AsyncGenerator<Result> {
  const sessions = await testbed.sessions();
  const readers = await addReaders(testbed, sessions);
  const starling = await testbed.loaded();
  const { sql, fullSql, redis, stop } = await startPeers(testbed, [...sessions, ...readers.few, ...readers.many]);
  try {
    const servers = { sql, starling, redis };
    yield* await comparePages(testbed, servers);
    yield compareReaders(testbed, 'CPU per page', starling, readers, atMost(1.5));
    yield compareReaders(testbed, 'Redis fan-out: CPU per page', redis, readers);
    yield compareReaders(testbed, 'plain SQL: CPU per page', sql, readers);
    yield compareArrival(testbed, servers);
    yield* await comparePosts(testbed, servers, fullSql);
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
  await system.settle();
  return {
    few: await system.call('openSessions', { handles: handles.few }),
    many: await system.call('openSessions', { handles: handles.many }),
  };
}

/** Sends the same requests to the servers, in the given order. List Starling between the peers whose rounds should be adjacent to its own. */
async function measureAll<Name extends string>(
  testbed: Testbed,
  servers: Readonly<Record<Name, HttpServer>>,
  requests: Omit<Requests, 'tokens'>,
): Promise<Record<Name, Measurement>> {
  const tokens = await testbed.tokens();
  const sides = Object.entries<HttpServer>(servers).map(([name, server]) => [name, httpSide(testbed, server, { ...requests, tokens })]);
  return measureSides(testbed.sizes.longSchedule, Object.fromEntries(sides) as Record<Name, Side>);
}

async function comparePages(testbed: Testbed, servers: Servers): Promise<readonly Result[]> {
  testbed.progress('peers: home timelines');
  const { starling, sql, redis } = await measureAll(testbed, servers, { bodies: [homeTimeline], expect: expected.homeTimeline });
  const about = { scenario, unit: 'pages/s' };
  return [
    comparisonResult(
      { ...about, title: 'home timeline pages vs. Redis fan-out', target: atLeast(2), baselineDescription: 'lists of post ids in Redis' },
      { baseline: redis, subject: starling },
    ),
    comparisonResult(
      { ...about, title: 'home timeline pages vs. plain SQL', baselineDescription: 'a join in PostgreSQL' },
      { baseline: sql, subject: starling },
    ),
  ];
}

async function compareReaders(testbed: Testbed, what: string, server: HttpServer, readers: Readers, target?: Target): Promise<Result> {
  const { schedule, peers } = testbed.sizes;
  const pages = (sessions: readonly UserSession[]) =>
    httpSide(testbed, server, { tokens: sessions.map(({ token }) => token), bodies: [homeTimeline], expect: expected.homeTimeline });
  testbed.progress(`peers: ${what} with few and many follows`);
  const [few, many] = [peers.few, peers.many].map((count) => count.toLocaleString('en-US'));
  return comparisonResult(
    {
      scenario,
      title: `${what}, following ${many} vs. ${few}`,
      ...(target && { target }),
      unit: 'µs',
      baselineDescription: `a user who follows ${few}`,
    },
    await measureSides(schedule, { baseline: pages(readers.few), subject: pages(readers.many) }),
    cpuMicrosOf,
  );
}

async function compareArrival(testbed: Testbed, { starling, sql }: Servers): Promise<Result> {
  const { schedule, connections } = testbed.sizes;
  const { author, followers } = await (await testbed.loaded()).call('mostFollowed', undefined);
  const tokens = new Map((await testbed.sessions()).map(({ handle, token }) => [handle, token]));
  const plan = { connections, author: tokens.get(author)!, followers: followers.map((handle) => tokens.get(handle)!) };
  const arrival = (server: HttpServer): Side => ({
    server,
    async run() {
      const ms = await testbed.arrival({ ...plan, port: server.port, text: `News for everybody: ${randomUUID()}` });
      return { operations: followers.length, seconds: ms / 1_000 };
    },
  });
  testbed.progress('peers: a post to all followers');
  return comparisonResult(
    {
      scenario,
      title: `time until all ${followers.length.toLocaleString('en-US')} followers have read a post vs. plain SQL`,
      target: atMost(1),
      unit: 'ms',
      baselineDescription: 'a join in PostgreSQL',
      notes: ['the CPU time is per follower'],
    },
    await measureSides(schedule, { baseline: arrival(sql), subject: arrival(starling) }),
    ({ seconds }) => seconds * 1_000,
  );
}

async function comparePosts(testbed: Testbed, servers: Servers, fullSql: HttpServer): Promise<readonly Result[]> {
  testbed.progress('peers: posts');
  const requests = { bodies: testbed.texts.map(createPost), expect: expected.mutation };
  const { full, starling, sql, redis } = await measureAll(
    testbed,
    { full: fullSql, starling: servers.starling, sql: servers.sql, redis: servers.redis },
    requests,
  );
  const about = { scenario, unit: 'posts/s' };
  const aboutFull = {
    ...about,
    baselineDescription: 'one statement that also writes the search index, hashtags, mentions, a count and an outbox',
  };
  return [
    comparisonResult(
      { ...aboutFull, title: 'CPU per post vs. SQL with the same features', unit: 'µs', target: atMost(0.85) },
      { baseline: full, subject: starling },
      cpuMicrosOf,
    ),
    comparisonResult({ ...aboutFull, title: 'durable posts vs. SQL with the same features' }, { baseline: full, subject: starling }),
    comparisonResult(
      { ...about, title: 'durable posts vs. plain SQL', baselineDescription: 'an INSERT' },
      { baseline: sql, subject: starling },
    ),
    comparisonResult(
      { ...about, title: 'durable posts vs. Redis fan-out', baselineDescription: 'pushes to the lists of all followers, synced' },
      { baseline: redis, subject: starling },
    ),
  ];
}
