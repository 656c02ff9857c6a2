import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { cpuSecondsOf } from '../cpu.ts';
import { createPost, expected, homeTimeline } from '../documents.ts';
import { interleave, ratioResult } from '../harness.ts';
import type { Result, Target } from '../harness.ts';
import { startPeers } from '../peers/start.ts';
import type { Server } from '../peers/start.ts';
import type { Person, Stand } from '../stand.ts';

const scenario = 'peers';
const atLeast = (value: number): Target => ({ kind: 'at least', value });
const atMost = (value: number): Target => ({ kind: 'at most', value });

/** Starling beside what a team would write first, on the same data: home timelines as a join in PostgreSQL, and as lists in Redis. */
export async function measurePeers(stand: Stand): Promise<readonly Result[]> {
  const people = await stand.people();
  const readers = await addReaders(stand, people);
  const starling = await stand.loaded();
  const { sql, redis, stop } = await startPeers(stand, [...people, ...readers.few, ...readers.many]);
  try {
    return [
      ...(await comparePages(stand, starling, sql, redis)),
      await compareReaders(stand, 'CPU of a page', starling, readers, atMost(1.5)),
      await compareReaders(stand, 'the same in a Redis fan-out', redis, readers),
      await compareReaders(stand, 'the same in plain SQL', sql, readers),
      await compareArrival(stand, starling, sql),
      ...(await comparePosts(stand, starling, sql, redis)),
    ];
  } finally {
    await stop();
  }
}

interface Readers {
  readonly few: readonly Person[];
  readonly many: readonly Person[];
}

/** People who follow few and many of the others, evenly spread. They do not follow the most followed one, whose followers are counted. */
async function addReaders(stand: Stand, people: readonly Person[]): Promise<Readers> {
  stand.progress('peers: people who follow few and many');
  const { peers, commandsInFlight } = stand.sizes;
  const system = await stand.loaded();
  const { author } = await system.call('mostFollowed', undefined);
  const others = people.filter(({ handle }) => handle !== author);
  const lines = ['follower,followee'];
  const named = (follows: number) =>
    Array.from({ length: peers.readers }, (_, reader) => {
      const follower = `follows_${follows}_${reader}`;
      for (let made = 0; made < follows; made += 1)
        lines.push(`${follower},${others[(reader + Math.floor((made * others.length) / follows)) % others.length]!.handle}`);
      return follower;
    });
  const handles = { few: named(peers.few), many: named(peers.many) };
  const follows = join(stand.folder, 'readers.csv');
  await writeFile(follows, lines.join('\n'));
  await system.call('importFiles', { follows, inFlight: commandsInFlight });
  await system.call('caughtUp', undefined);
  await system.call('vacuumed', undefined);
  return {
    few: await system.call('openSessions', { handles: handles.few }),
    many: await system.call('openSessions', { handles: handles.many }),
  };
}

async function comparePages(stand: Stand, starling: Server, sql: Server, redis: Server): Promise<readonly Result[]> {
  const { rounds, roundMs, warmUpMsMax, connections } = stand.sizes;
  const plan = { connections, tokens: await stand.tokens(), bodies: [homeTimeline], expect: expected.homeTimeline };
  let from = 0;
  const pages =
    ({ port }: Server) =>
    async () => {
      const { answered, perSecond } = await stand.load({ ...plan, port, forMs: roundMs, from });
      from += answered;
      return perSecond;
    };
  stand.progress('peers: warm-up');
  for (const { port } of [starling, sql, redis]) await stand.load({ ...plan, port, forMs: warmUpMsMax, requestsMax: plan.tokens.length });
  stand.progress('peers: home timelines');
  const about = { scenario, unit: 'pages/s' };
  return [
    ratioResult(
      { ...about, title: 'home timeline pages over a Redis fan-out', target: atLeast(1.6), floorIs: 'lists of post ids in Redis' },
      await interleave(rounds, pages(redis), pages(starling)),
    ),
    ratioResult(
      { ...about, title: 'home timeline pages over plain SQL', floorIs: 'a join in PostgreSQL' },
      await interleave(rounds, pages(sql), pages(starling)),
    ),
  ];
}

/** CPU of all processes of one system: gateway, database and what else it started. */
async function compareReaders(stand: Stand, what: string, { pid, port }: Server, readers: Readers, target?: Target): Promise<Result> {
  const { rounds, connections, peers } = stand.sizes;
  const cpuOf = (people: readonly Person[]) => async () => {
    const before = await cpuSecondsOf(pid);
    const tokens = people.map(({ token }) => token);
    const plan = { port, connections, tokens, bodies: [homeTimeline], expect: expected.homeTimeline, forMs: peers.cpuMs };
    const { answered } = await stand.load(plan);
    return ((await cpuSecondsOf(pid)) - before) * (1e6 / answered);
  };
  stand.progress(`peers: ${what} for people who follow few and many`);
  await cpuOf(readers.many)();
  const [few, many] = [peers.few, peers.many].map((count) => count.toLocaleString('en-US'));
  return ratioResult(
    {
      scenario,
      title: `${what}, who follows ${many} over who follows ${few}`,
      ...(target && { target }),
      unit: 'µs',
      floorIs: `who follows ${few}`,
    },
    await interleave(rounds, cpuOf(readers.few), cpuOf(readers.many)),
  );
}

async function compareArrival(stand: Stand, starling: Server, sql: Server): Promise<Result> {
  const { rounds, connections } = stand.sizes;
  const { author, followers } = await (await stand.loaded()).call('mostFollowed', undefined);
  const tokens = new Map((await stand.people()).map(({ handle, token }) => [handle, token]));
  const arrival =
    ({ port }: Server) =>
    () =>
      stand.arrival({
        port,
        connections,
        author: tokens.get(author)!,
        followers: followers.map((handle) => tokens.get(handle)!),
        text: `News for everybody: ${randomUUID()}`,
      });
  stand.progress('peers: a post to all followers');
  return ratioResult(
    {
      scenario,
      title: `a post until the last of ${followers.length.toLocaleString('en-US')} followers has read it, over plain SQL`,
      target: atMost(1),
      unit: 'ms',
      floorIs: 'a join in PostgreSQL',
    },
    await interleave(rounds, arrival(sql), arrival(starling)),
  );
}

async function comparePosts(stand: Stand, starling: Server, sql: Server, redis: Server): Promise<readonly Result[]> {
  const { rounds, roundMs, connections } = stand.sizes;
  const tokens = await stand.tokens();
  const bodies = stand.texts.map(createPost);
  let from = 0;
  const posts =
    ({ port }: Server) =>
    async () => {
      const { answered, perSecond } = await stand.load({
        port,
        connections,
        tokens,
        bodies,
        expect: expected.mutation,
        forMs: roundMs,
        from,
      });
      from += answered;
      return perSecond;
    };
  stand.progress('peers: posts');
  for (const server of [starling, sql, redis]) await posts(server)();
  const about = { scenario, unit: 'posts/s' };
  return [
    ratioResult(
      { ...about, title: 'posts, durable, over plain SQL', target: atLeast(1), floorIs: 'an INSERT' },
      await interleave(rounds, posts(sql), posts(starling)),
    ),
    ratioResult(
      { ...about, title: 'posts, durable, over a Redis fan-out', floorIs: 'pushes to the lists of all followers, synced' },
      await interleave(rounds, posts(redis), posts(starling)),
    ),
  ];
}
