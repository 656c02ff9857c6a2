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
import type { Stand } from '../stand.ts';

/** Operations for each second of CPU: of the main thread, of the busiest thread of JavaScript, and of all processes with PostgreSQL. */
type Yield = Readonly<Record<'main' | 'busiest' | 'all', number>>;

/** Posts with `--cores 4` beside plain SQL in one process. Counted in CPU, so that a machine with two cores can tell. */
export async function measureCores(stand: Stand): Promise<readonly Result[]> {
  const { rounds, roundMs, warmUpMsMax, connections, commandsInFlight } = stand.sizes;
  stand.progress('cores: importing the data');
  const system = await stand.startSystem('cores', { STARLING_CORES: '4' });
  const peer: Child<PeerCalls> = startChild(new URL('../peers/peer-process.ts', import.meta.url), { nodeOptions });
  try {
    await system.call('importFiles', { ...stand.input, inFlight: commandsInFlight });
    await system.call('vacuumed', undefined);
    const [people, database] = [await system.call('openSessions', {}), await system.call('findDatabase', undefined)];
    const directory = join(stand.folder, 'cores-sql');
    await mkdir(directory);
    const sql = { pid: peer.pid, ...(await peer.call('start', { name: 'plain-sql', directory, database, people })) };

    const plan = { connections, tokens: people.map(({ token }) => token), bodies: stand.texts.map(createPost), expect: expected.mutation };
    let from = 0;
    const posts = (server: Server, yields: Yield[]) => async () =>
      yields.push(
        await yieldOf(server.pid, async () => {
          const { answered } = await stand.load({ ...plan, port: server.port, forMs: roundMs, from });
          from += answered;
          await system.call('caughtUp', undefined);
          return answered;
        }),
      );
    stand.progress(`cores: ${rounds} rounds`);
    for (const { port } of [system, sql]) await stand.load({ ...plan, port, forMs: warmUpMsMax, requestsMax: 3 * people.length });
    const [floors, subjects]: [Yield[], Yield[]] = [[], []];
    await interleave(rounds, posts(sql, floors), posts(system, subjects));

    const row = (of: keyof Yield, title: string, target?: Target) =>
      ratioResult(
        { scenario: 'cores', title, unit: 'posts/CPU s', floorIs: 'an INSERT, from one process', ...(target && { target }) },
        floors.map((floor, round) => ({ floor: floor[of], subject: subjects[round]![of] })),
      );
    return [
      row('main', 'posts, durable, with --cores 4 over plain SQL, by CPU of the main thread', { kind: 'at least', value: 1.5 }),
      row('busiest', 'the same by CPU of the busiest thread'),
      row('all', 'the same by all CPU'),
    ];
  } finally {
    await Promise.all([peer.stop(), system.stop()]);
  }
}

/** `work` returns how many operations it did. */
async function yieldOf(pid: number, work: () => Promise<number>): Promise<Yield> {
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
