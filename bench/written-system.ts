import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client } from 'pg';
import { nodeOptions } from '../src/operations/cluster/node-options.ts';
import { eventually } from '../test/support/wait-for.ts';
import { startChild } from './calls.ts';
import { cpuSecondsOf } from './cpu.ts';
import type { Stand } from './stand.ts';
import type { SystemCalls } from './system-process.ts';
import { writeNetwork } from './written-network.ts';
import type { WrittenSize } from './written-network.ts';

const program = fileURLToPath(new URL('../bin/starling.js', import.meta.url));
const loadedWithinMs = 15 * 60_000;

/** What the gateway logs of its memory. */
type Kept = Readonly<Record<'follows' | 'entries' | 'usedMb' | 'givenMb', number>>;

export type WrittenSystem = Awaited<ReturnType<typeof startWritten>>;

/** `starling start` in one process, on a network that SQL has written. Resolves when its timelines come from memory. */
export async function startWritten(stand: Stand, size: WrittenSize) {
  const directory = join(stand.folder, `written-${size.people}`);
  const written = await write(stand, directory, size);
  stand.progress('loading timelines');
  const began = performance.now();
  const env = { ...process.env, STARLING_CORES: '1', STARLING_LOG_LEVEL: 'info', DATABASE_URL: undefined, NATS_URL: undefined };
  const child = spawn(process.execPath, [...nodeOptions, program, 'start', '--data', directory, '--port', '0'], { env });
  const ended = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  const told = async (what: RegExp) => {
    await eventually(() => what.test(output) || child.exitCode !== null || child.signalCode !== null, what.source, loadedWithinMs, 50);
    const found = what.exec(output);
    if (found === null) throw new Error(`Starling has ended:\n${output}`);
    return found[1]!;
  };
  const stop = async () => {
    child.kill();
    await ended;
    await rm(directory, { recursive: true });
  };
  try {
    const port = Number(await told(/:(\d+)\/graphql/));
    const kept = JSON.parse(await told(/^(\{.*"givenMb".*\})$/m)) as Kept;
    const loaded = { seconds: (performance.now() - began) / 1_000, cpuSeconds: await cpuSecondsOf(child.pid!) };
    const postgresPid = Number.parseInt(await readFile(join(written.files, 'postmaster.pid'), 'utf8'), 10);
    return { ...written, port, kept, loaded, pid: child.pid!, postgresPid, stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
}

async function write(stand: Stand, directory: string, size: WrittenSize) {
  const system = startChild<SystemCalls>(new URL('system-process.ts', import.meta.url));
  let client: Client | undefined;
  try {
    await system.call('start', { directory });
    client = new Client({ ...(await system.call('findDatabase', undefined)), port: 5432 });
    await client.connect();
    const statements = writeNetwork(size);
    for (const [at, sql] of statements.entries()) {
      stand.progress(`writing ${size.people.toLocaleString('en-US')} people: step ${at + 1} of ${statements.length}`);
      await client.query(sql);
    }
    const { rows } = await client.query<{ files: string; tablesMb: number }>(
      `select current_setting('data_directory') as files, (pg_database_size(current_database()) >> 20)::int as "tablesMb"`,
    );
    const readers = await system.call('openSessions', { handles: Array.from({ length: size.readers }, (_, at) => `reader${at + 1}`) });
    return { ...rows[0]!, tokens: readers.map(({ token }) => token) };
  } finally {
    await client?.end();
    await system.stop();
  }
}
