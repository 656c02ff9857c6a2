import { atLeast, atMost, median, type Result, type Target } from '../harness.ts';
import { comparisonResult, withStatements } from '../measure/results.ts';
import { cpuMicrosOf, databaseCpuMicrosOf, measureSides, rateOf, type Measurement } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';
import { fullMix, pageMix, writeMix, type Mix } from '../traffic/requests.ts';
import { checkSameData } from '../traffic/same-data.ts';
import { startSites, type Sites } from '../traffic/sites.ts';
import { measureWorkload, workloadNames, workloads, type Workload } from '../traffic/workloads.ts';

const scenario = 'traffic';
const versusSql = { scenario, baselineDescription: 'SQL with the same features' };

/** The share of the highest throughput at which CPU time and latency are measured. */
const everydayLoad = 1 / 20;
const postsPerSecond = 50;

const cpuTargets: Partial<Record<Workload, Target>> = { notifications: atMost(1.2), follow: atMost(1.5) };

/**
 * Compares Starling with its peers on the website's own requests: first mixed, and then each operation alone.
 *
 * The low rate is an open loop, and its latencies are the medians of the rounds' percentiles. Each server's CPU time then includes its
 * timers and background jobs, but only during its own rounds.
 */
export async function* measureTraffic(testbed: Testbed): AsyncGenerator<Result> {
  const sites = await startSites(testbed);
  try {
    await checkPages(testbed, sites);
    // The Redis peer receives no writes, so it has the same data only until the first one.
    if (testbed.only === undefined) yield* comparePages(testbed, sites);
    await checkWrites(testbed, sites);
    for (const name of testbed.only ?? workloadNames)
      for await (const result of name === 'mix' ? compareMix(testbed, sites) : compareOperation(testbed, sites, name)) {
        const isWarm = 'firstHome' in workloads[name].mix && [sites.starling, sites.sql].some((each) => each.requests.hasRepeatedVisitors);
        yield isWarm ? { ...result, warnings: [...result.warnings!, 'the data set ran out of users with cold caches'] } : result;
      }
  } finally {
    await sites.stop();
  }
}

async function checkPages(testbed: Testbed, { data, preparation, audience, starling, sql, redis }: Sites): Promise<void> {
  const { traffic, primeMsMax } = testbed.sizes;
  testbed.progress('traffic: checking that all sides return the same pages');
  const visits = audience.regulars.map((user) => preparation.create('home', user));
  for (const client of [starling, sql, redis]) await client.load(visits, { forMs: primeMsMax });
  await checkSameData(data, starling, { SQL: sql, Redis: redis }, preparation.take(pageMix, traffic.checkedRequests));
}

async function checkWrites(testbed: Testbed, { data, preparation, starling, sql }: Sites): Promise<void> {
  const { checkedRequests, primingWrites } = testbed.sizes.traffic;
  testbed.progress('traffic: checking that writes have the same effects');
  const checked = [writeMix, fullMix].flatMap((mix: Mix) => preparation.take(mix, checkedRequests));
  await checkSameData(data, starling, { SQL: sql }, checked);
  // At their share of the mix, the code for writes would take minutes to be optimized.
  const writes = preparation.take(writeMix, primingWrites);
  for (const client of [starling, sql]) await client.load(writes, { forMs: testbed.sizes.primeMsMax });
}

async function* comparePages(testbed: Testbed, { starling, sql, redis }: Sites): AsyncGenerator<Result> {
  testbed.progress('traffic: pages');
  const sides = { sql: sql.side(pageMix), starling: starling.side(pageMix), redis: redis.side(pageMix) };
  const measured = await measureSides(testbed.sizes.traffic.schedule, sides);
  const [subject, unit] = [measured.starling, 'pages/s'];
  yield comparisonResult({ ...versusSql, title: 'website pages vs. SQL', unit }, { baseline: measured.sql, subject });
  yield comparisonResult(
    { scenario, title: 'website pages vs. Redis fan-out', unit, baselineDescription: 'lists, sets and JSON strings in Redis' },
    { baseline: measured.redis, subject },
  );
}

async function* compareMix(testbed: Testbed, { starling, sql, system }: Sites): AsyncGenerator<Result> {
  const { schedule, lowRateSchedule } = testbed.sizes.traffic;
  testbed.progress('traffic: highest throughput');
  const saturated = await measureSides(schedule, { baseline: sql.side(fullMix), subject: starling.side(fullMix) });
  yield comparisonResult({ ...versusSql, title: 'realistic traffic vs. SQL', unit: 'requests/s', target: atLeast(1.25) }, saturated);
  const database = { ...versusSql, title: 'realistic traffic vs. SQL, PostgreSQL’s CPU per request', unit: 'µs', target: atMost(0.2) };
  yield comparisonResult(database, saturated, databaseCpuMicrosOf);

  const load = { ratePerSecond: Math.ceil(median(saturated.subject.samples.map(rateOf)) * everydayLoad) };
  const at = `realistic traffic at ${load.ratePerSecond} requests/s vs. SQL`;
  testbed.progress(`traffic: ${at}`);
  await system.settle();
  const everyday = await measureSides(lowRateSchedule, { baseline: sql.side(fullMix, load), subject: starling.side(fullMix, load) });
  yield comparisonResult({ ...versusSql, title: `${at}, CPU per request`, unit: 'µs', target: atMost(1.25) }, everyday, cpuMicrosOf);
  for (const percentile of ['p50', 'p99'] as const)
    yield comparisonResult(
      { ...versusSql, title: `${at}, ${percentile}`, unit: 'ms' },
      everyday,
      ({ latencyMs }) => latencyMs![percentile],
    );
}

async function* compareOperation(testbed: Testbed, sites: Sites, name: Workload): AsyncGenerator<Result> {
  const { starling, sql } = sites;
  const { title, mix } = workloads[name];
  const target = cpuTargets[name];
  const measured = await measureWorkload(testbed, name, { baseline: sql, subject: starling });
  const about = { ...versusSql, title: `CPU per ${title} vs. SQL`, unit: 'µs', ...(target && { target }) };
  yield withStatements(comparisonResult(about, measured, cpuMicrosOf), {
    baseline: await sql.countStatements(mix),
    subject: await starling.countStatements(mix),
  });
  if (name === 'post') yield* compareSinglePosts(testbed, sites, measured.subject);
}

async function* compareSinglePosts(testbed: Testbed, { starling, sql, system }: Sites, saturated: Measurement): AsyncGenerator<Result> {
  const title = `CPU per post at ${postsPerSecond}/s`;
  testbed.progress(`traffic: ${title}`);
  await system.settle();
  const { lowRateSchedule } = testbed.sizes.traffic;
  // Only percentiles need the long rounds.
  const roundMs = lowRateSchedule.warmUpRoundMs / 2;
  const sideOf = (client: Sites['sql']) => client.side(workloads.post.mix, { ratePerSecond: postsPerSecond });
  const { baseline, subject } = await measureSides(
    { ...lowRateSchedule, warmUpRoundMs: roundMs, roundMs },
    { baseline: sideOf(sql), subject: sideOf(starling) },
  );
  yield comparisonResult({ ...versusSql, title: `${title} vs. SQL`, unit: 'µs' }, { baseline, subject }, cpuMicrosOf);
  yield comparisonResult(
    { scenario, title: `${title} vs. at saturation`, unit: 'µs', target: atMost(5), baselineDescription: 'posts over all connections' },
    { baseline: saturated, subject },
    cpuMicrosOf,
  );
}
