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
import type { Testbed } from './testbed.ts';
import type { SystemCalls } from './system-process.ts';
import { seedWithSearch, type SeedSize } from './seeded-network.ts';

const program = fileURLToPath(new URL('../bin/starling.js', import.meta.url));
const loadedWithinMs = 15 * 60_000;

/** The memory statistics that the gateway logs. */
type MemoryStats = Readonly<Record<'follows' | 'entries' | 'usedMb' | 'givenMb', number>>;

export type SeededSystem = Awaited<ReturnType<typeof startSeeded>>;

/** Runs `starling start` as one process on a network seeded by SQL. Resolves when the timelines are loaded into memory. */
export async function startSeeded(testbed: Testbed, size: SeedSize) {
  const directory = join(testbed.folder, `written-${size.people}`);
  const seeded = await seedDirectory(testbed, directory, size, seedWithSearch(size));
  testbed.progress('loading timelines');
  const startedAt = performance.now();
  const env = {
    ...process.env,
    STARLING_CORES: '1',
    STARLING_INTERNET_ACCESS: 'none',
    STARLING_LOG_LEVEL: 'info',
    DATABASE_URL: undefined,
    NATS_URL: undefined,
  };
  const child = spawn(process.execPath, [...nodeOptions, program, 'start', '--data', directory, '--port', '0'], { env });
  const ended = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  const waitForOutput = async (pattern: RegExp) => {
    await eventually(
      () => pattern.test(output) || child.exitCode !== null || child.signalCode !== null,
      pattern.source,
      loadedWithinMs,
      50,
    );
    const found = pattern.exec(output);
    if (found === null) throw new Error(`Starling exited:\n${output}`);
    return found[1]!;
  };
  const stop = async () => {
    child.kill();
    await ended;
    await rm(directory, { recursive: true });
  };
  try {
    const port = Number(await waitForOutput(/:(\d+)\/graphql/));
    const memoryStats = JSON.parse(await waitForOutput(/^(\{.*"givenMb".*\})$/m)) as MemoryStats;
    const loaded = { seconds: (performance.now() - startedAt) / 1_000, cpuSeconds: cpuSecondsOf(child.pid!) };
    const postgresPid = Number.parseInt(await readFile(join(seeded.files, 'postmaster.pid'), 'utf8'), 10);
    return { ...seeded, port, memoryStats, loaded, pid: child.pid!, postgresPid, stop, cpuSeconds: () => cpuSecondsOf(child.pid!) };
  } catch (cause) {
    await stop();
    throw cause;
  }
}

/** Creates a data directory, and fills its read models with the statements. */
export async function seedDirectory(testbed: Testbed, directory: string, size: SeedSize, statements: readonly string[]) {
  const system = startChild<SystemCalls>(new URL('system-process.ts', import.meta.url));
  let client: Client | undefined;
  try {
    await system.call('start', { directory });
    client = new Client({ ...(await system.call('findDatabase', undefined)), port: 5432 });
    await client.connect();
    for (const [at, sql] of statements.entries()) {
      testbed.progress(`seeding ${size.people.toLocaleString('en-US')} users: step ${at + 1} of ${statements.length}`);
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
