import { readFile } from 'node:fs/promises';
import { cpuSecondsOf } from '../cpu.ts';
import { expected, homeTimeline, siteHome } from '../documents.ts';
import { atMost, spreadOf, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides } from '../measure/sides.ts';
import { startSeeded, type SeededSystem } from '../seeded-system.ts';
import type { Testbed } from '../testbed.ts';

const scenario = 'million';

const searches = [
  ['POSTS', 'often', 'a word in half of all posts'],
  ['POSTS', 'formerly', 'a word in half of all posts, and not in the newest quarter'],
  ['POSTS', 'formerly often', 'both of these words'],
  ['POSTS', 'w30 w40', 'two words, each in one of 30 posts'],
  ['POSTS', 'w20000', 'a rare word'],
  ['HASHTAGS', 'w', 'a letter that all hashtags begin with'],
  ['USERS', 'm', 'users by the most common initial'],
  ['USERS', 'm a', 'users by the two most common initials'],
] as const;

/** Each search is repeated, because CPU time has a resolution of 10 ms. */
const repetitions = 20;

const counted = (count: number) => count.toLocaleString('en-US');

/** Measures pages, memory and searches with a million users, inserted directly by SQL. */
export async function* measureMillion(testbed: Testbed): AsyncGenerator<Result> {
  const size = testbed.sizes.million;
  const many = await startSeeded(testbed, size);
  let ten: SeededSystem | undefined;
  try {
    ten = await startSeeded(testbed, { ...size, people: 10, posts: 100, readers: 10 });
    yield comparePages(testbed, 'a home page', homeTimeline, ten, many);
    yield comparePages(testbed, 'the website’s home page', siteHome, ten, many);
    yield* await measureMemory(testbed, many);
    for (const search of searches) yield measureSearch(testbed, many, search);
  } finally {
    await Promise.all([many.stop(), ten?.stop()]);
  }
}

async function comparePages(testbed: Testbed, what: string, body: string, ten: SeededSystem, many: SeededSystem): Promise<Result> {
  const { million, longSchedule } = testbed.sizes;
  testbed.progress(`CPU of ${what}`);
  const pages = (system: SeededSystem) =>
    httpSide(testbed, system, { tokens: system.tokens, bodies: [body], expect: '"hasNextPage":true' });
  return comparisonResult(
    {
      scenario,
      title: `CPU of ${what}, ${counted(million.people)} users vs. 10`,
      target: atMost(1.5),
      unit: 'µs',
      baselineDescription: 'ten users who follow each other',
      notes: [`including PostgreSQL; ${counted(million.readers)} readers who each follow ${million.followed}; no writes`],
    },
    await measureSides(longSchedule, { baseline: pages(ten), subject: pages(many) }),
    cpuMicrosOf,
  );
}

async function measureMemory({ sizes: { million } }: Testbed, { pid, memoryStats, loaded, tablesMb }: SeededSystem): Promise<Result[]> {
  const peakKb = Number(/VmHWM:\s*(\d+)/.exec(await readFile(`/proc/${pid}/status`, 'utf8'))![1]);
  return [
    {
      scenario,
      title: 'peak memory of the node, excluding PostgreSQL',
      measured: spreadOf([peakKb / 1_024]),
      unit: 'MB',
      notes: [
        `${counted(million.people)} users, ${counted(memoryStats.follows)} follows and ${counted(million.posts)} posts, inserted by SQL (${counted(tablesMb)} MB) without a log or notifications`,
        `${counted(memoryStats.entries)} posts cached, using ${counted(memoryStats.usedMb)} of ${counted(memoryStats.givenMb)} MB of timeline memory`,
      ],
    },
    {
      scenario,
      title: 'startup time until timelines are in memory',
      measured: spreadOf([loaded.seconds]),
      unit: 's',
      notes: [`${loaded.cpuSeconds.toFixed(0)} s of CPU, with PostgreSQL`],
    },
  ];
}

async function measureSearch(testbed: Testbed, system: SeededSystem, [type, text, what]: (typeof searches)[number]): Promise<Result> {
  const { port, tokens, postgresPid } = system;
  testbed.progress(`search for ${what}`);
  const bodies = [JSON.stringify({ query: `{ search(text: "${text}", type: ${type}, first: 20) { edges { cursor } } }` })];
  const before = cpuSecondsOf(postgresPid);
  const plan = { port, connections: 1, tokens, bodies, expect: expected.searchPosts };
  const { succeeded } = await testbed.load({ ...plan, requestsMax: repetitions, forMs: 60_000 });
  return {
    scenario,
    title: `search for ${what}`,
    measured: spreadOf([((cpuSecondsOf(postgresPid) - before) * 1_000) / succeeded]),
    unit: 'ms',
    target: atMost(50),
    notes: [`PostgreSQL CPU, mean of the first ${succeeded} searches`],
  };
}
