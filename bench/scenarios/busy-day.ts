import { appendFileSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { LoadResult } from '../../src/operations/load/run-load.ts';
import { findCapacity, startLoadGenerator, sumOf, type LoadGenerator } from '../busy-day/load-generator.ts';
import { copyNetwork, prepareNetwork, untilCleanedUp, untilIdle } from '../busy-day/network.ts';
import { startNode, startProgram, type Program } from '../program.ts';
import { lineOf, resultsOf, type Phase } from '../busy-day/report.ts';
import { generatedHandle } from '../generated-network.ts';
import type { Result } from '../harness.ts';
import { writePopulation } from '../population.ts';
import type { Testbed } from '../testbed.ts';
import { figure } from '../table.ts';

const rampSeconds = 5;

/** The minimum timeout of a job, even in a short run. */
const jobMinMs = 300_000;

interface Day {
  /** Contains the records of this run. */
  readonly folder: string;
  readonly data: string;
  readonly ms: number;
  readonly files: { readonly follows: string; readonly posts: string };
  readonly node: Program;
  readonly generator: LoadGenerator;
  log(line: string): void;
}

/** May return a note for the report. */
type Work = () => Promise<string | void>;

/** Runs `starling load` against a generated network at half of its capacity, while long operator jobs run one after another. */
export async function measureBusyDay(testbed: Testbed): Promise<readonly Result[]> {
  const { people, minutes, keep = testbed.folder } = testbed.busyDay;
  await mkdir(keep, { recursive: true });
  const folder = await mkdtemp(join(keep, 'day-'));
  const data = join(folder, 'data');
  const log = (line: string) => {
    process.stderr.write(`${new Date().toISOString().slice(11, 19)} ${line}\n`);
    appendFileSync(join(folder, 'day.log'), `${line}\n`);
  };
  log(`busy day with ${figure(people)} users; records are in ${folder}`);
  await copyNetwork(await prepareNetwork(keep, people), data);
  const files = await writePopulation(folder, Math.ceil(people / 20), 1);
  const node = await startNode(data, join(folder, 'node.log'));
  try {
    await untilIdle(node);
    log(`the node has started and uses ${figure(node.peakMb())} MB`);
    const startMs = performance.now();
    const target = { url: node.url, people };
    const rate = testbed.busyDay.rate ?? Math.ceil((await findCapacity({ ...target, folder: join(folder, 'full-load') })) / 2);
    const load = `${rate} actions per second${testbed.busyDay.rate === undefined ? ', half of the capacity' : ''}`;
    log(load);
    // The capacity search counts toward the duration.
    const duration = Math.round(Math.max(30 * minutes, 60 * minutes - (performance.now() - startMs) / 1_000));
    const generator = await startLoadGenerator({ ...target, folder: join(folder, 'load') }, { rate, duration, ramp: rampSeconds, seed: 2 });
    return await runJobsUnderLoad({ folder, data, ms: duration * 1_000, files, node, generator, log }, load).finally(generator.stop);
  } finally {
    await node.stop();
  }
}

async function runJobsUnderLoad(day: Day, load: string): Promise<Result[]> {
  const { generator, log } = day;
  await sleep(rampSeconds * 1_000);
  // Long enough to include a full garbage collection, as most jobs do. One occurs about every two minutes.
  const quiet = await measurePhase(day, 'quiet', () => sleep(Math.max(10_000, day.ms / 12)));
  log(lineOf(quiet, quiet));
  const jobs: Phase[] = [];
  for (const [name, work] of Object.entries(jobsOf(day))) {
    jobs.push(await measurePhase(day, name, work));
    log(lineOf(jobs.at(-1)!, quiet));
  }
  const rest = await measurePhase(day, 'the rest', async () => {
    await generator.succeeds(day.ms + jobMinMs);
    const { leftOut, pushesMissing } = JSON.parse(await readFile(join(generator.folder, 'load.json'), 'utf8')) as LoadResult;
    if (leftOut + pushesMissing > 0)
      throw new Error(`${leftOut} actions were skipped, and ${pushesMissing} subscribers missed their last post`);
  });
  log(lineOf(rest, quiet));
  const all = await generator.seconds();
  const whole = { ...rest, ...sumOf(all), name: 'the whole run', from: 0, seconds: all.length, secondsUnderLoad: all.length, remark: load };
  log(lineOf(whole, quiet));
  return resultsOf(whole, quiet, jobs);
}

/** The jobs, in run order. Each has a timeout, so that one that hangs leaves time for the others. */
function jobsOf({ folder, data, ms, files, generator }: Day): Record<string, Work> {
  const start = (name: string, ...args: string[]) => startProgram([...args, '--data', data], join(folder, `${name}.log`));
  const share = (part: number) => Math.max(jobMinMs, ms * part);
  const importing = ['import', '--follows', files.follows, '--posts', files.posts];
  return {
    import: () => start('import', ...importing).succeeds(share(0.25)),
    'import again': () => start('import-again', ...importing).succeeds(share(0.15)),
    replay: () => start('replay', 'replay').succeeds(share(0.5)),
    backup: () => start('backup', 'backup', join(folder, 'backup.tar.gz')).succeeds(share(0.5)),
    async deletion() {
      await start('deletion', 'user', 'delete', generatedHandle(0), '--yes').succeeds(jobMinMs);
      await untilCleanedUp(data, share(0.25));
    },
    async verify() {
      // The load generator is still appending, so copy only complete lines.
      const [records, file] = [await readFile(join(generator.folder, 'acknowledged.ndjson')), join(folder, 'acknowledged.ndjson')];
      await writeFile(file, records.subarray(0, records.lastIndexOf('\n') + 1));
      const verify = start('verify', 'verify', '--acknowledged', file);
      await verify.succeeds(share(1));
      return `sound, using ${figure(verify.peakMb())} MB`;
    },
  };
}

/** Records a failure instead of throwing, so that the run continues. */
async function measurePhase({ generator, node }: Day, name: string, work: Work): Promise<Phase> {
  const [from, startMs] = [(await generator.seconds()).length, performance.now()];
  const outcome = await work().then(
    (remark) => ({ remark: remark ?? undefined }),
    (cause: unknown) => ({ failure: String(cause) }),
  );
  const seconds = (performance.now() - startMs) / 1_000;
  // Include the responses that the job's last step delayed.
  if (generator.isRunning()) await sleep(2_000);
  const samples = (await generator.seconds()).slice(from);
  return { name, from, seconds, secondsUnderLoad: samples.length, nodeMb: node.peakMb(), ...sumOf(samples), ...outcome };
}
