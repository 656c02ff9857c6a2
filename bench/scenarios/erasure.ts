import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startNatsCluster } from '../../test/support/nats-cluster.ts';
import { eventually } from '../../test/support/wait-for.ts';
import { postsPerSecond, timePost, withCost, withMemory, withWriters, type Cost } from '../erasure/probes.ts';
import type { TimedErasure } from '../erasure/timed-erasure.ts';
import { verifyErasure } from '../erasure/verify.ts';
import { atMost, interleave, ratioResult, spreadOf, type Result } from '../harness.ts';
import type { Input } from '../input.ts';
import { percentilesOf } from '../percentiles.ts';
import { writePopulation } from '../population.ts';
import { figure } from '../table.ts';
import type { System, Testbed } from '../testbed.ts';

const scenario = 'erasure';
const writerCount = 1_000;
const warmUpPosts = 100;

/** An erasure waits for one sync of the NATS servers. At their default of two minutes, that wait would hide everything else. */
const syncInterval = '1s';

interface Setup {
  readonly label: string;
  readonly input: Pick<Input, 'follows' | 'posts'>;
  /** Rounds of the comparison with a replay. */
  readonly rounds: number;
  readonly env?: Readonly<Record<string, string>>;
  /** The folders of the NATS servers. */
  readonly stores?: readonly string[];
}

/**
 * Measures `starling erase` on the embedded log and on three JetStream replicas.
 *
 * Time and CPU time, including that of PostgreSQL and NATS, are compared with a replay. One more run has writing clients, so it is
 * throttled, and gives their longest wait and the added memory. That is the peak increase in the node's anonymous resident memory. It
 * includes uncollected garbage and the cost of the clients' posts, but not PostgreSQL, NATS or the mapped log file.
 */
export async function* measureErasure(testbed: Testbed): AsyncGenerator<Result> {
  const { input, sizes } = testbed;
  const rounds = sizes.jobRounds;
  yield* await measureSetup(testbed, { label: 'erasure', input, rounds });
  const larger = await writePopulation(testbed.folder, 10 * sizes.generatedUsers, 1);
  yield* await measureSetup(testbed, { label: 'erasure at 10 times the size', input: larger, rounds: 0 });
  const cluster = await startNatsCluster(3, { syncInterval });
  try {
    const env = {
      NATS_URL: cluster.urls.join(','),
      STARLING_LOG: 'jetstream',
      STARLING_LOG_REPLICAS: '3',
      STARLING_NATS_SYNC_INTERVAL: syncInterval,
    };
    const stores = cluster.servers.map(({ store }) => store);
    yield* await measureSetup(testbed, { label: 'erasure on JetStream', input, rounds, env, stores });
  } finally {
    await cluster.remove();
  }
}

async function measureSetup(testbed: Testbed, setup: Setup): Promise<readonly Result[]> {
  const folders = [join(testbed.folder, scenario), ...(setup.stores ?? [])];
  let system = await testbed.startSystem(scenario, setup.env);
  try {
    await system.call('importFiles', { ...setup.input, inFlight: testbed.sizes.commandsInFlight });
    await system.settle();
    const costs = setup.rounds > 0 ? await compareWithReplay(system, folders, setup) : [];
    // A process that has already run a large job would reuse that job's memory.
    system = await system.restart();
    return [...costs, ...(await measureWhileServing(testbed, system, folders, setup))];
  } finally {
    await system.stop();
  }
}

/** There are no clients, so neither job is throttled. */
async function compareWithReplay(system: System, folders: readonly string[], { label, rounds }: Setup): Promise<readonly Result[]> {
  const measured = await interleave(
    rounds,
    () => withCost(() => system.call('replay', undefined)),
    () => verifyErasure(system, folders, () => withCost(() => system.call('erase', undefined))),
  );
  const about = { scenario, target: atMost(2), unit: 's', baselineDescription: 'a replay of all projections' } as const;
  const roundsOf = (key: keyof Cost) => measured.map(({ baseline, subject }) => ({ baseline: baseline[key], subject: subject[key] }));
  return [
    ratioResult({ ...about, title: `${label}, time`, notes: [describePhases(measured.at(-1)!.subject)] }, roundsOf('seconds')),
    ratioResult({ ...about, title: `${label}, CPU time` }, roundsOf('cpuSeconds')),
  ];
}

async function measureWhileServing(testbed: Testbed, system: System, folders: readonly string[], { label }: Setup): Promise<Result[]> {
  const run = await verifyErasure(system, folders, async () => {
    const sessions = await system.call('openSessions', { usersMax: writerCount });
    const writers = { port: system.port, tokens: sessions.map(({ token }) => token), texts: testbed.texts };
    await waitUntilIdle();
    for (let index = 0; index < warmUpPosts; index++) await timePost(writers, index);
    return withWriters(writers, () => withMemory(system.pid, () => system.call('erase', undefined)));
  });
  const latencyMs = percentilesOf(run.waitsMs);
  return [
    {
      scenario,
      title: `${label}, longest wait of a writer`,
      measured: spreadOf([latencyMs.max]),
      unit: 'ms',
      target: atMost(2_000),
      latencyMs,
      notes: [`${postsPerSecond} posts/s for ${figure(run.seconds)} s; the switch took ${figure(run.pausedMs)} ms`, describePhases(run)],
    },
    {
      scenario,
      title: `${label}, peak added memory`,
      measured: spreadOf([run.addedMb]),
      unit: 'MB',
      notes: [`${figure(run.beforeMb)} MB before the run; ${figure(await system.call('eventCount', undefined))} commits`],
    },
  ];
}

/** A node loads the home timelines after it has started, which must not count as the erasure's memory. */
async function waitUntilIdle(): Promise<void> {
  await eventually(async () => (await withCost(() => sleep(1_000, {}))).cpuSeconds < 0.2, 'the system is idle', 120_000);
}

function describePhases({ phases }: TimedErasure): string {
  const longer = Object.entries(phases).filter(([, seconds]) => seconds >= 0.1);
  return longer.map(([phase, seconds]) => `${phase} ${seconds.toFixed(1)} s`).join(', ');
}
