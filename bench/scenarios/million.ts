import { readFile } from 'node:fs/promises';
import { cpuSecondsOf } from '../cpu.ts';
import { expected, homeTimeline, siteHome } from '../documents.ts';
import { interleave, ratioResult, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { Stand } from '../stand.ts';
import { startWritten } from '../written-system.ts';
import type { WrittenSystem } from '../written-system.ts';

const scenario = 'million';

const searches = [
  ['POSTS', 'often', 'a word in half of all posts'],
  ['POSTS', 'formerly', 'a word in half of all posts, and not in the newest quarter'],
  ['POSTS', 'formerly often', 'both of these words'],
  ['POSTS', 'w30 w40', 'two words, each in one of 30 posts'],
  ['POSTS', 'w20000', 'a rare word'],
  ['HASHTAGS', 'w', 'a letter that all hashtags begin with'],
  ['USERS', 'm', 'people by the most common initial'],
  ['USERS', 'm a', 'people by the two most common initials'],
] as const;

/** CPU is counted in hundredths of a second. */
const searchesOfEach = 20;

const counted = (count: number) => count.toLocaleString('en-US');

/** Pages, memory and searches among a million people, whom SQL has written into the tables. */
export async function measureMillion(stand: Stand): Promise<readonly Result[]> {
  const size = stand.sizes.million;
  const many = await startWritten(stand, size);
  let ten: WrittenSystem | undefined;
  try {
    ten = await startWritten(stand, { ...size, people: 10, posts: 100, readers: 10 });
    const results = [
      await comparePages(stand, 'a home page', homeTimeline, ten, many),
      await comparePages(stand, 'the site’s home page', siteHome, ten, many),
      ...(await measureMemory(stand, many)),
    ];
    for (const search of searches) results.push(await measureSearch(stand, many, search));
    return results;
  } finally {
    await Promise.all([many.stop(), ten?.stop()]);
  }
}

async function comparePages(stand: Stand, what: string, body: string, ten: WrittenSystem, many: WrittenSystem): Promise<Result> {
  const { million, rounds, connections } = stand.sizes;
  stand.progress(`CPU of ${what}`);
  const microseconds = async ({ pid, port, tokens }: WrittenSystem) => {
    const before = await cpuSecondsOf(pid);
    const plan = { port, connections, tokens, bodies: [body], expect: '"hasNextPage":true' };
    const { answered } = await stand.load({ ...plan, requestsMax: million.pagesPerRound, forMs: 60_000 });
    return (((await cpuSecondsOf(pid)) - before) * 1e6) / answered;
  };
  for (const warmedUp of [ten, many]) await microseconds(warmedUp);
  return ratioResult(
    {
      scenario,
      title: `CPU of ${what}, ${counted(million.people)} people over ten`,
      target: { kind: 'at most', value: 1.5 },
      unit: 'µs',
      floorIs: 'ten people who follow each other',
      notes: [`with PostgreSQL; ${counted(million.readers)} readers in turn, who follow ${million.followed}; nobody writes`],
    },
    await interleave(
      rounds,
      () => microseconds(ten),
      () => microseconds(many),
    ),
  );
}

async function measureMemory({ sizes: { million } }: Stand, { pid, kept, loaded, tablesMb }: WrittenSystem): Promise<Result[]> {
  const peakKb = Number(/VmHWM:\s*(\d+)/.exec(await readFile(`/proc/${pid}/status`, 'utf8'))![1]);
  return [
    {
      scenario,
      title: 'memory of the node at its peak, without PostgreSQL',
      measured: spreadOf([peakKb / 1_024]),
      unit: 'MB',
      notes: [
        `${counted(million.people)} people, ${counted(kept.follows)} follows and ${counted(million.posts)} posts, written into the tables by SQL (${counted(tablesMb)} MB): no log, no notifications`,
        `${counted(kept.entries)} posts kept, in ${counted(kept.usedMb)} of ${counted(kept.givenMb)} MB for timelines`,
      ],
    },
    {
      scenario,
      title: 'from the start until timelines come from memory',
      measured: spreadOf([loaded.seconds]),
      unit: 's',
      notes: [`${loaded.cpuSeconds.toFixed(0)} s of CPU, with PostgreSQL`],
    },
  ];
}

async function measureSearch(stand: Stand, system: WrittenSystem, [type, text, what]: (typeof searches)[number]): Promise<Result> {
  const { port, tokens, postgresPid } = system;
  stand.progress(`search for ${what}`);
  const bodies = [JSON.stringify({ query: `{ search(text: "${text}", type: ${type}, first: 20) { edges { cursor } } }` })];
  const before = await cpuSecondsOf(postgresPid);
  const plan = { port, connections: 1, tokens, bodies, expect: expected.searchPosts };
  const { answered } = await stand.load({ ...plan, requestsMax: searchesOfEach, forMs: 60_000 });
  return {
    scenario,
    title: `search for ${what}`,
    measured: spreadOf([(((await cpuSecondsOf(postgresPid)) - before) * 1_000) / answered]),
    unit: 'ms',
    target: { kind: 'at most', value: 50 },
    notes: [`CPU of PostgreSQL, the mean of the first ${answered}`],
  };
}
