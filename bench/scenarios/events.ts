import { get } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FeedPage } from '../../client/src/events.ts';
import { limits } from '../../src/config/limits.ts';
import { generateNetwork } from '../generated-network.ts';
import { atLeast, spreadOf, type Result } from '../harness.ts';
import { comparisonResult } from '../measure/results.ts';
import { measureSides, repeatFor, type Schedule, type Side } from '../measure/sides.ts';
import type { System, Testbed } from '../testbed.ts';

const serverKey = 'benchmark-server-key-0123456789abcdef';
const memorySamples = 10;

/**
 * Reads the event feed from the beginning, on a generated log and on one that is ten times as long.
 *
 * The generated users have no external ids.
 */
export async function* measureEvents(testbed: Testbed): AsyncGenerator<Result> {
  for (const scale of [1, 10]) {
    testbed.progress(`events: a log of ${scale}x`);
    const name = `events-${scale}`;
    const { commits } = await generateNetwork(join(testbed.folder, name), testbed.sizes.feedUsers * scale);
    const system = await testbed.startSystem(name, { STARLING_SERVER_KEYS: serverKey, STARLING_BACKEND_ONLY: 'false' });
    try {
      await system.settle();
      yield measureMemory(system, commits, scale);
      if (scale === 1) yield measureRate(system, commits, testbed.sizes.schedule);
    } finally {
      await system.stop();
    }
  }
}

async function measureRate(system: System, total: number, schedule: Schedule): Promise<Result> {
  const about = {
    scenario: 'events',
    title: 'event feed from the beginning',
    target: atLeast(0.5),
    unit: 'events/s',
    baselineDescription: 'reading and decoding the same log inside the server',
    notes: [`${total.toLocaleString('en-US')} events; one HTTP client, which parses each page before it requests the next`],
  } as const;
  const reading = (read: () => Promise<number>): Side => ({ server: system, run: (forMs) => repeatFor(forMs, read) });
  const sides = { baseline: reading(() => system.call('readLog', undefined)), subject: reading(() => readFeed(system, total)) };
  return comparisonResult(about, await measureSides(schedule, sides));
}

async function measureMemory(system: System, total: number, scale: number): Promise<Result> {
  const samples = [await settledBytes(system)];
  await readFeed(system, total, async (count) => {
    if (count >= (total * samples.length) / memorySamples) samples.push(await system.call('liveBytes', undefined));
  });
  return {
    scenario: 'events',
    title: `event feed, added memory at ${scale}x`,
    measured: spreadOf([(Math.max(...samples) - samples[0]!) / 1024 ** 2]),
    unit: 'MB',
    notes: [
      `${total.toLocaleString('en-US')} events; the server's peak heap and buffers after garbage collection, including a cache of at most ${limits.feedCachedUsersMax.toLocaleString('en-US')} users`,
    ],
  };
}

/** Waits until the gateway has loaded its timelines, whose memory would otherwise count as the feed's. */
async function settledBytes(system: System, before = 0): Promise<number> {
  await sleep(1_500);
  const bytes = await system.call('liveBytes', undefined);
  return Math.abs(bytes - before) < 512 * 1024 ? bytes : settledBytes(system, bytes);
}

/** Returns the number of events. */
async function readFeed({ port }: System, total: number, onPage?: (count: number) => Promise<void>): Promise<number> {
  let page: FeedPage | undefined;
  let count = 0;
  do {
    page = await getPage(`http://127.0.0.1:${port}/events?limit=${limits.feedPageSizeMax}${page ? `&after=${page.next}` : ''}`);
    count += page.events.length;
    await onPage?.(count);
  } while (page.hasMore);
  if (count !== total) throw new Error(`the feed had ${count} events instead of ${total}`);
  return count;
}

function getPage(url: string): Promise<FeedPage> {
  return new Promise((resolve, reject) => {
    get(url, { headers: { authorization: `Bearer ${serverKey}` } }, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk)).on('error', reject);
      response.on('end', () => {
        const body = Buffer.concat(chunks).toString();
        if (response.statusCode === 200) resolve(JSON.parse(body) as FeedPage);
        else reject(new Error(body));
      });
    }).on('error', reject);
  });
}
