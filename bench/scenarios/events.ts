import { get } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FeedPage } from '../../client/src/events.ts';
import { limits } from '../../src/config/limits.ts';
import { generateNetwork } from '../generated-network.ts';
import { interleave, ratioResult, spreadOf } from '../harness.ts';
import type { Result } from '../harness.ts';
import type { System, Testbed } from '../testbed.ts';

const serverKey = 'benchmark-server-key-0123456789abcdef';
const memorySamples = 10;

/** Reads the event feed from the beginning, on a generated log and on one that is ten times as long. */
export async function measureEvents(testbed: Testbed): Promise<readonly Result[]> {
  const results: Result[] = [];
  for (const scale of [1, 10]) {
    testbed.progress(`events: a log of ${scale}x`);
    const name = `events-${scale}`;
    const { commits } = await generateNetwork(join(testbed.folder, name), testbed.sizes.feedUsers * scale);
    const system = await testbed.startSystem(name, { STARLING_SERVER_KEYS: serverKey });
    try {
      await system.call('caughtUp', undefined);
      await system.call('vacuumed', undefined);
      results.push(await measureMemory(system, commits, scale));
      if (scale === 10) results.unshift(await measureRate(system, commits, testbed.sizes.rounds));
    } finally {
      await system.stop();
    }
  }
  return results;
}

async function measureRate(system: System, total: number, rounds: number): Promise<Result> {
  const about = {
    scenario: 'events',
    title: 'event feed from the beginning',
    target: { kind: 'at least', value: 0.5 },
    unit: 'events/s',
    baselineDescription: 'reading and decoding the same log inside the server',
    notes: [`${total.toLocaleString('en-US')} events; one HTTP client, which parses each page before it requests the next`],
  } as const;
  return ratioResult(
    about,
    await interleave(
      rounds,
      () => system.call('readLog', undefined),
      () => readFeed(system, total),
    ),
  );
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
  await sleep(3_000);
  const bytes = await system.call('liveBytes', undefined);
  return Math.abs(bytes - before) < 512 * 1024 ? bytes : settledBytes(system, bytes);
}

/** Returns events per second. */
async function readFeed({ port }: System, total: number, onPage?: (count: number) => Promise<void>): Promise<number> {
  const startedAt = performance.now();
  let page: FeedPage | undefined;
  let count = 0;
  do {
    page = await getPage(`http://127.0.0.1:${port}/events?limit=${limits.feedPageSizeMax}${page ? `&after=${page.next}` : ''}`);
    count += page.events.length;
    await onPage?.(count);
  } while (page.hasMore);
  if (count !== total) throw new Error(`the feed had ${count} events instead of ${total}`);
  return (count * 1_000) / (performance.now() - startedAt);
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
