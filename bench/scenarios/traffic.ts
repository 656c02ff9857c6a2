import { createPost, expected, homeTimeline, siteHome } from '../documents.ts';
import { atLeast, atMost, median, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides, rateOf } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';
import { fullMix, pageMix, writeMix, type Mix } from '../traffic/requests.ts';
import { checkSameData } from '../traffic/same-data.ts';
import { startSites, type Sites } from '../traffic/sites.ts';

const scenario = 'traffic';
const versusSql = { scenario, baselineDescription: 'SQL with the same features' };

/** The share of the highest throughput at which CPU time and latency are measured. */
const everydayLoad = 1 / 20;
const postsPerSecond = 50;

/**
 * Compares Starling with its peers on the website's own requests. Pages come first, because the Redis peer receives no writes.
 *
 * The low rate is an open loop, and its latencies are the medians of the rounds' percentiles. Each server's CPU time then includes its
 * timers and background jobs, but only during its own rounds.
 */
export async function* measureTraffic(testbed: Testbed): AsyncGenerator<Result> {
  const sites = await startSites(testbed);
  try {
    yield* comparePages(testbed, sites);
    yield compareHomePages(testbed, sites);
    for await (const result of compareMix(testbed, sites)) {
      const isWarm = sites.starling.requests.hasRepeatedVisitors;
      yield isWarm ? { ...result, warnings: [...result.warnings!, 'the data set ran out of users with cold caches'] } : result;
    }
    yield* comparePosts(testbed, sites);
  } finally {
    await sites.stop();
  }
}

async function* comparePages(testbed: Testbed, { data, preparation, audience, starling, sql, redis }: Sites): AsyncGenerator<Result> {
  const { traffic, primeMsMax } = testbed.sizes;
  testbed.progress('traffic: checking that all sides return the same pages');
  const visits = audience.regulars.map((user) => preparation.create('home', user));
  for (const client of [starling, sql, redis]) await client.load(visits, { forMs: primeMsMax });
  await checkSameData(data, starling, { SQL: sql, Redis: redis }, preparation.take(pageMix, traffic.checkedRequests));

  testbed.progress('traffic: pages');
  const sides = { sql: sql.side(pageMix), starling: starling.side(pageMix), redis: redis.side(pageMix) };
  const measured = await measureSides(traffic.schedule, sides);
  const [subject, unit] = [measured.starling, 'pages/s'];
  yield comparisonResult({ ...versusSql, title: 'website pages vs. SQL', unit }, { baseline: measured.sql, subject });
  yield comparisonResult(
    { scenario, title: 'website pages vs. Redis fan-out', unit, baselineDescription: 'lists, sets and JSON strings in Redis' },
    { baseline: measured.redis, subject },
  );
}

async function compareHomePages(testbed: Testbed, { starling: { server }, tokens }: Sites): Promise<Result> {
  const title = 'CPU per website home page vs. a page without counts or viewer state';
  testbed.progress(`traffic: ${title}`);
  return comparisonResult(
    { scenario, title, unit: 'µs', target: atMost(1.4), baselineDescription: 'home timeline pages of 20' },
    await measureSides(testbed.sizes.traffic.schedule, {
      baseline: httpSide(testbed, server, { tokens, bodies: [homeTimeline], expect: expected.homeTimeline }),
      subject: httpSide(testbed, server, { tokens, bodies: [siteHome], expect: expected.siteHome }),
    }),
    cpuMicrosOf,
  );
}

async function* compareMix(testbed: Testbed, { data, preparation, starling, sql, system }: Sites): AsyncGenerator<Result> {
  const { schedule, lowRateSchedule, checkedRequests, primingWrites } = testbed.sizes.traffic;
  testbed.progress('traffic: checking that writes have the same effects');
  const checked = [writeMix, fullMix].flatMap((mix: Mix) => preparation.take(mix, checkedRequests));
  await checkSameData(data, starling, { SQL: sql }, checked);
  // At their share of the mix, the code for writes would take minutes to be optimized.
  const writes = preparation.take(writeMix, primingWrites);
  for (const client of [starling, sql]) await client.load(writes, { forMs: testbed.sizes.primeMsMax });

  testbed.progress('traffic: highest throughput');
  const sides = (rate?: number) => ({ baseline: sql.side(fullMix, rate), subject: starling.side(fullMix, rate) });
  const saturated = await measureSides(schedule, sides());
  yield comparisonResult({ ...versusSql, title: 'realistic traffic vs. SQL', unit: 'requests/s', target: atLeast(3) }, saturated);

  const rate = Math.ceil(median(saturated.subject.samples.map(rateOf)) * everydayLoad);
  const at = `realistic traffic at ${rate} requests/s vs. SQL`;
  testbed.progress(`traffic: ${at}`);
  await system.settle();
  const everyday = await measureSides(lowRateSchedule, sides(rate));
  yield comparisonResult({ ...versusSql, title: `${at}, CPU per request`, unit: 'µs', target: atMost(0.7) }, everyday, cpuMicrosOf);
  for (const percentile of ['p50', 'p99'] as const)
    yield comparisonResult(
      { ...versusSql, title: `${at}, ${percentile}`, unit: 'ms' },
      everyday,
      ({ latencyMs }) => latencyMs![percentile],
    );
}

async function* comparePosts(testbed: Testbed, { starling, sql, tokens, system }: Sites): AsyncGenerator<Result> {
  const title = `CPU per post at ${postsPerSecond}/s`;
  testbed.progress(`traffic: ${title}`);
  const posts = { tokens, bodies: testbed.texts.map(createPost), expect: expected.mutation };
  const single = { ...posts, ratePerSecond: postsPerSecond, connections: 4 };
  const { schedule, lowRateSchedule } = testbed.sizes.traffic;
  // These rounds do not alternate with the others, which would be charged for the vacuuming that follows them.
  const { saturated } = await measureSides(
    { ...schedule, rounds: lowRateSchedule.rounds },
    { saturated: httpSide(testbed, starling.server, posts) },
  );
  await httpSide(testbed, sql.server, posts).prime!();
  await system.settle();
  // Only percentiles need the long rounds.
  const shortRounds = { ...lowRateSchedule, roundMs: lowRateSchedule.warmUpRoundMs };
  const { baseline, subject } = await measureSides(shortRounds, {
    baseline: httpSide(testbed, sql.server, single, 0),
    subject: httpSide(testbed, starling.server, single, 0),
  });
  yield comparisonResult({ ...versusSql, title: `${title} vs. SQL`, unit: 'µs' }, { baseline, subject }, cpuMicrosOf);
  yield comparisonResult(
    { scenario, title: `${title} vs. at saturation`, unit: 'µs', target: atMost(5), baselineDescription: 'posts over all connections' },
    { baseline: saturated, subject },
    cpuMicrosOf,
  );
}
