import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';
import { workersOf } from '../../test/support/workers-of.ts';
import { startChild } from '../calls.ts';
import type { Child } from '../calls.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { createPost, expected } from '../documents.ts';
import { interleave, ratioResult } from '../harness.ts';
import type { Result, Target } from '../harness.ts';
import type { PeerCalls } from '../peers/peer-process.ts';
import type { Server } from '../peers/start.ts';
import type { Testbed } from '../testbed.ts';

/** Operations per CPU second of the main thread, of the busiest JavaScript thread, and of all processes including PostgreSQL. */
type Efficiency = Readonly<Record<'main' | 'busiest' | 'all', number>>;

/** Compares posts with `--cores 4` to single-process plain SQL. It measures CPU time, so it also works on a two-core machine. */
export async function measureCores(testbed: Testbed): Promise<readonly Result[]> {
  const { rounds, roundMs, warmUpMsMax, connections, commandsInFlight } = testbed.sizes;
  testbed.progress('cores: importing the data');
  const system = await testbed.startSystem('cores', { STARLING_CORES: '4' });
  const peer: Child<PeerCalls> = startChild(new URL('../peers/peer-process.ts', import.meta.url), { nodeOptions });
  try {
    await system.call('importFiles', { ...testbed.input, inFlight: commandsInFlight });
    await system.call('vacuumed', undefined);
    const [sessions, database] = [await system.call('openSessions', {}), await system.call('findDatabase', undefined)];
    const directory = join(testbed.folder, 'cores-sql');
    await mkdir(directory);
    const sql = { pid: peer.pid, ...(await peer.call('start', { name: 'plain-sql', directory, database, sessions })) };

    const plan = {
      connections,
      tokens: sessions.map(({ token }) => token),
      bodies: testbed.texts.map(createPost),
      expect: expected.mutation,
    };
    let from = 0;
    const posts = (server: Server, samples: Efficiency[]) => async () =>
      samples.push(
        await measureEfficiency(server.pid, async () => {
          const { succeeded } = await testbed.load({ ...plan, port: server.port, forMs: roundMs, from });
          from += succeeded;
          await system.call('caughtUp', undefined);
          return succeeded;
        }),
      );
    testbed.progress(`cores: ${rounds} rounds`);
    for (const { port } of [system, sql]) await testbed.load({ ...plan, port, forMs: warmUpMsMax, requestsMax: 3 * sessions.length });
    const [baselines, subjects]: [Efficiency[], Efficiency[]] = [[], []];
    await interleave(rounds, posts(sql, baselines), posts(system, subjects));

    const row = (of: keyof Efficiency, title: string, target?: Target) =>
      ratioResult(
        { scenario: 'cores', title, unit: 'posts/CPU s', baselineDescription: 'an INSERT, from one process', ...(target && { target }) },
        baselines.map((baseline, round) => ({ baseline: baseline[of], subject: subjects[round]![of] })),
      );
    return [
      row('main', 'durable posts with --cores 4 vs. plain SQL, main thread', { kind: 'at least', value: 1.5 }),
      row('busiest', 'the same, busiest thread'),
      row('all', 'the same, total CPU'),
    ];
  } finally {
    await Promise.all([peer.stop(), system.stop()]);
  }
}

/** `work` returns how many operations it did. */
async function measureEfficiency(pid: number, work: () => Promise<number>): Promise<Efficiency> {
  const processes = [pid, ...(await workersOf(pid))];
  const read = () => Promise.all([cpuSecondsOf(pid), ...processes.map(secondsOfMainThread)]);
  const [before, done, after] = [await read(), await work(), await read()];
  const [all, ...threads] = after.map((seconds, index) => done / Math.max(seconds - before[index]!, tickSeconds));
  return { main: threads[0]!, busiest: Math.min(...threads), all: all! };
}

const tickSeconds = 0.01;

async function secondsOfMainThread(pid: number): Promise<number> {
  const stat = await readFile(`/proc/${pid}/task/${pid}/stat`, 'utf8');
  const [user, system] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(11, 13);
  return (Number(user) + Number(system)) * tickSeconds;
}
