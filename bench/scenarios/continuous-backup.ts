import { setTimeout as sleep } from 'node:timers/promises';
import { parseStoreAddress } from '../../src/config/addresses/media-store.ts';
import { listSegments } from '../../src/operations/continuous-backup/format/segments.ts';
import { listSeries } from '../../src/operations/continuous-backup/format/series.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { waitForBackup } from '../../test/support/continuous-backup.ts';
import { startLossyProxy } from '../../test/support/lossy-proxy.ts';
import { s3Missing, startS3Server } from '../../test/support/s3-server.ts';
import { eventually } from '../../test/support/wait-for.ts';
import { atMost, spreadOf, type Result } from '../harness.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides } from '../measure/sides.ts';
import type { System, Testbed } from '../testbed.ts';
import { fullMix } from '../traffic/requests.ts';
import { prepareSite } from '../traffic/sites.ts';

const scenario = 'continuous-backup';
const requestsPerSecond = 50;

/**
 * Compares a site that backs up to a real S3 server on loopback with one that does not. The S3 server's CPU time is not counted. Each
 * round is long enough to include a copy of the state tables, but none includes the daily full backup.
 */
export async function* measureContinuousBackup(testbed: Testbed): AsyncGenerator<Result> {
  if (s3Missing) throw new Error(s3Missing);
  const { schedule, settleMs, idleMs } = testbed.sizes.continuousBackup;
  const s3 = await startS3Server();
  const bucket = await s3.createBucket();
  const proxy = await startLossyProxy(bucket);
  const systems: System[] = [];

  async function startSite(name: string, env: Record<string, string>) {
    const { system, client } = await prepareSite(testbed, await testbed.startSystem(name, env));
    systems.push(system);
    return { system, side: client.side(fullMix, { ratePerSecond: requestsPerSecond }) };
  }

  try {
    const plain = await startSite('plain', {});
    const backedUp = await startSite('backed-up', { STARLING_BACKUP_TO: bucket.replace(new URL(bucket).host, new URL(proxy.url).host) });
    await waitForBackup(backedUp.system.directory);
    const title = `continuous backup, CPU per request of realistic traffic at ${requestsPerSecond}/s`;
    testbed.progress(title);
    const about = { scenario, title, unit: 'µs', target: atMost(1.05), baselineDescription: 'no backup' };
    yield comparisonResult(about, await measureSides(schedule, { baseline: plain.side, subject: backedUp.side }), cpuMicrosOf);

    testbed.progress('continuous backup: lag');
    const [lags] = await Promise.all([measureLags(backedUp.system, bucket, schedule.roundMs), backedUp.side.run(schedule.roundMs)]);
    const [measured, notes] = [spreadOf([Math.max(...lags)]), [`the longest of ${lags.length}, under that traffic`]];
    yield { scenario, title: 'continuous backup, time until a commit is in the bucket', measured, unit: 's', target: atMost(5), notes };

    testbed.progress('continuous backup: an idle site');
    await sleep(settleMs);
    const before = proxy.requests;
    await sleep(idleMs);
    const idle = { measured: spreadOf([proxy.requests - before]), unit: 'requests', notes: ['the hourly check is not included'] };
    yield { scenario, title: `continuous backup, an idle site in ${idleMs / 1_000} s`, ...idle };
  } finally {
    await Promise.all(systems.map((system) => system.stop()));
    await Promise.all([proxy.close(), s3.remove()]);
  }
}

/** Follows the first commit after each upload, which waits longest. Returns seconds. */
async function measureLags(system: System, bucket: string, forMs: number): Promise<number[]> {
  const [series] = await listSeries(parseStoreAddress(bucket), { clock: systemClock });
  const lags: number[] = [];
  for (const endsAt = performance.now() + forMs; performance.now() < endsAt;) {
    const [commit, startedAt] = [await system.call('eventCount', undefined), performance.now()];
    let polls = 0;
    await eventually(async () => ++polls && (await listSegments(series!.store, commit - 1)).length > 0, 'the commit is copied', 60_000, 50);
    if (polls > 1 || lags.length === 0) lags.push((performance.now() - startedAt) / 1_000);
  }
  return lags;
}
