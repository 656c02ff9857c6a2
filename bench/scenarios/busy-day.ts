import { appendFileSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { LoadResult } from '../../src/operations/load/run-load.ts';
import { findFullLoad, startCrowd, sumOf } from '../busy-day/crowd.ts';
import type { Crowd } from '../busy-day/crowd.ts';
import { copyNetwork, prepareNetwork, startNode, untilCleanedUp, untilIdle } from '../busy-day/network.ts';
import { startProgram } from '../busy-day/program.ts';
import type { Program } from '../busy-day/program.ts';
import { lineOf, resultsOf } from '../busy-day/report.ts';
import type { Phase } from '../busy-day/report.ts';
import { generatedHandle } from '../generated-network.ts';
import type { Result } from '../harness.ts';
import { writePopulation } from '../population.ts';
import type { Stand } from '../stand.ts';
import { figure } from '../table.ts';

const rampSeconds = 5;

/** However short the day, a job may take this long. */
const jobMinMs = 300_000;

interface Day {
  /** Has the records of this run. */
  readonly folder: string;
  readonly data: string;
  readonly ms: number;
  readonly files: { readonly follows: string; readonly posts: string };
  readonly node: Program;
  readonly crowd: Crowd;
  say(line: string): void;
}

/** May return a remark for its line. */
type Work = () => Promise<string | void>;

/** A generated network lives under `starling load`, at half of what it can take, while an operator does one long job after the other. */
export async function measureBusyDay(stand: Stand): Promise<readonly Result[]> {
  const { people, minutes, keep = stand.folder } = stand.busyDay;
  await mkdir(keep, { recursive: true });
  const folder = await mkdtemp(join(keep, 'day-'));
  const data = join(folder, 'data');
  const say = (line: string) => {
    process.stderr.write(`${new Date().toISOString().slice(11, 19)} ${line}\n`);
    appendFileSync(join(folder, 'day.log'), `${line}\n`);
  };
  say(`busy day of ${figure(people)} people, with records in ${folder}`);
  await copyNetwork(await prepareNetwork(keep, people), data);
  const files = await writePopulation(folder, Math.ceil(people / 20), 1);
  const node = await startNode(data, join(folder, 'node.log'));
  try {
    await untilIdle(node);
    say(`the node has started, with ${figure(node.peakMb())} MB`);
    const begun = performance.now();
    const target = { url: node.url, people };
    const rate = stand.busyDay.rate ?? Math.ceil((await findFullLoad({ ...target, folder: join(folder, 'full-load') })) / 2);
    const load = `${rate} turns a second${stand.busyDay.rate === undefined ? ', half of the full load' : ''}`;
    say(load);
    // The search for the full load is the beginning of the day.
    const duration = Math.round(Math.max(30 * minutes, 60 * minutes - (performance.now() - begun) / 1_000));
    const crowd = await startCrowd({ ...target, folder: join(folder, 'load') }, { rate, duration, ramp: rampSeconds, seed: 2 });
    return await live({ folder, data, ms: duration * 1_000, files, node, crowd, say }, load).finally(crowd.stop);
  } finally {
    await node.stop();
  }
}

async function live(day: Day, load: string): Promise<Result[]> {
  const { crowd, say } = day;
  await sleep(rampSeconds * 1_000);
  // Long enough to have a full collection in it, as most jobs do. One comes about every two minutes.
  const quiet = await watch(day, 'quiet', () => sleep(Math.max(10_000, day.ms / 12)));
  say(lineOf(quiet, quiet));
  const jobs: Phase[] = [];
  for (const [name, work] of Object.entries(jobsOf(day))) {
    jobs.push(await watch(day, name, work));
    say(lineOf(jobs.at(-1)!, quiet));
  }
  const rest = await watch(day, 'the rest', async () => {
    await crowd.succeeds(day.ms + jobMinMs);
    const { leftOut, pushesMissing } = JSON.parse(await readFile(join(crowd.folder, 'load.json'), 'utf8')) as LoadResult;
    if (leftOut + pushesMissing > 0) throw new Error(`${leftOut} turns were left out, and ${pushesMissing} last pushes are missing`);
  });
  say(lineOf(rest, quiet));
  const all = await crowd.seconds();
  const whole = { ...rest, ...sumOf(all), name: 'the whole day', from: 0, seconds: all.length, secondsUnderLoad: all.length, remark: load };
  say(lineOf(whole, quiet));
  return resultsOf(whole, quiet, jobs);
}

/** In their order. Each is stopped after its share of the day, so that one which hangs leaves time to the others. */
function jobsOf({ folder, data, ms, files, crowd }: Day): Record<string, Work> {
  const start = (name: string, ...args: string[]) => startProgram([...args, '--data', data], join(folder, `${name}.log`));
  const share = (part: number) => Math.max(jobMinMs, ms * part);
  const importing = ['import', '--follows', files.follows, '--posts', files.posts];
  return {
    import: () => start('import', ...importing).succeeds(share(0.25)),
    'import again': () => start('import-again', ...importing).succeeds(share(0.15)),
    replay: () => start('replay', 'replay').succeeds(share(0.5)),
    backup: () => start('backup', 'backup', join(folder, 'backup.tar.gz')).succeeds(share(0.15)),
    async deletion() {
      await start('deletion', 'user', 'delete', generatedHandle(0), '--yes').succeeds(jobMinMs);
      await untilCleanedUp(data, share(0.15));
    },
    async verify() {
      // The load goes on writing its file.
      const [told, file] = [await readFile(join(crowd.folder, 'acknowledged.ndjson')), join(folder, 'acknowledged.ndjson')];
      await writeFile(file, told.subarray(0, told.lastIndexOf('\n') + 1));
      const verify = start('verify', 'verify', '--acknowledged', file);
      await verify.succeeds(share(1));
      return `sound, with ${figure(verify.peakMb())} MB`;
    },
  };
}

/** A failure is noted, and the day goes on. */
async function watch({ crowd, node }: Day, name: string, work: Work): Promise<Phase> {
  const [from, begun] = [(await crowd.seconds()).length, performance.now()];
  const outcome = await work().then(
    (remark) => ({ remark: remark ?? undefined }),
    (cause: unknown) => ({ failure: String(cause) }),
  );
  const seconds = (performance.now() - begun) / 1_000;
  // Those whom its last step has held up are answered after it.
  if (crowd.isRunning()) await sleep(2_000);
  const own = (await crowd.seconds()).slice(from);
  return { name, from, seconds, secondsUnderLoad: own.length, nodeMb: node.peakMb(), ...sumOf(own), ...outcome };
}
