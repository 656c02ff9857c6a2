import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';
import { workersOf } from '../../test/support/workers-of.ts';
import { startChild, type Child } from '../calls.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { createPost, expected } from '../documents.ts';
import { atLeast, type Result, type Target } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { comparisonResult } from '../measure/results.ts';
import { measureSides, type Sample, type Side, type Work } from '../measure/sides.ts';
import type { PeerCalls } from '../peers/peer-process.ts';
import { tickSeconds } from '../processes.ts';
import type { Testbed } from '../testbed.ts';

interface ThreadWork extends Work {
  /** The CPU time of each JavaScript thread, beginning with that of the main process. */
  readonly threadSeconds: readonly number[];
}

/** Compares posts with `--cores 4` to single-process plain SQL. It measures CPU time, so it also works on a two-core machine. */
export async function measureCores(testbed: Testbed): Promise<readonly Result[]> {
  const { longSchedule, commandsInFlight } = testbed.sizes;
  testbed.progress('cores: importing the data');
  const system = await testbed.startSystem('cores', { STARLING_CORES: '4' });
  const peer: Child<PeerCalls> = startChild(new URL('../peers/peer-process.ts', import.meta.url), { nodeOptions });
  try {
    await system.call('importFiles', { ...testbed.input, inFlight: commandsInFlight });
    await system.settle();
    const [sessions, database] = [await system.call('openSessions', {}), await system.call('findDatabase', undefined)];
    const directory = join(testbed.folder, 'cores-sql');
    await mkdir(directory);
    const sql = {
      cpuSeconds: () => cpuSecondsOf(peer.pid),
      port: await peer.call('start', { name: 'plain-sql', directory, database, sessions }),
    };

    const requests = { tokens: sessions.map(({ token }) => token), bodies: testbed.texts.map(createPost), expect: expected.mutation };
    testbed.progress('cores: posts');
    // The workers share the requests, so they take longer to warm up.
    const measured = await measureSides(longSchedule, {
      baseline: await withThreadTimes(peer.pid, httpSide(testbed, sql, requests)),
      subject: await withThreadTimes(system.pid, httpSide(testbed, system, requests)),
    });
    const row = (title: string, secondsOf: (sample: Sample<ThreadWork>) => number, target?: Target) =>
      comparisonResult(
        { scenario: 'cores', title, unit: 'posts/CPU s', baselineDescription: 'an INSERT, from one process', ...(target && { target }) },
        measured,
        (sample) => sample.operations / Math.max(secondsOf(sample), tickSeconds),
      );
    return [
      row('durable posts with --cores 4 vs. plain SQL, main thread', ({ threadSeconds }) => threadSeconds[0]!, atLeast(1.5)),
      row('the same, busiest thread', ({ threadSeconds }) => Math.max(...threadSeconds)),
      row('the same, total CPU', ({ cpuSeconds }) => cpuSeconds),
    ];
  } finally {
    await Promise.all([peer.stop(), system.stop()]);
  }
}

async function withThreadTimes(pid: number, side: Side): Promise<Side<ThreadWork>> {
  const processes = [pid, ...(await workersOf(pid))];
  const read = () => Promise.all(processes.map(secondsOfMainThread));
  return {
    ...side,
    async run(forMs) {
      const [before, work] = [await read(), await side.run(forMs)];
      await side.server.caughtUp?.();
      return { ...work, threadSeconds: (await read()).map((seconds, index) => seconds - before[index]!) };
    },
  };
}

async function secondsOfMainThread(pid: number): Promise<number> {
  const stat = await readFile(`/proc/${pid}/task/${pid}/stat`, 'utf8');
  const [user, system] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(11, 13);
  return (Number(user) + Number(system)) * tickSeconds;
}
