import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createReadModel } from '../../src/network/read-model.ts';
import { migrate } from '../../src/projections/migrate.ts';
import { readProjectionStatuses } from '../../src/projections/runner/statuses.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { endWithRunner } from '../support/end-with-runner.ts';
import { startTestPostgres } from '../support/postgres.ts';
import type { TestPostgres } from '../support/postgres.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { createWriter } from '../integration/projections/writer.ts';
import { eventTypes } from '../../src/network/events.ts';
import { projections } from '../../src/network/tables.ts';
import { expectTiming } from '../support/timing.ts';

// Real processes over one log and one database, stopped and killed. How long a take-over took is printed: it should be below 5 s, and what is asserted
// leaves room for a machine that has other things to do.
const takeOverMsMax = 15_000;
const script = fileURLToPath(new URL('lease-process.ts', import.meta.url));

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startTestPostgres();
});
afterAll(() => postgres.stop());

async function startTwoNodes() {
  const directory = await makeTempDir('lease');
  const { database, target } = await postgres.createDatabase();
  await migrate(database);
  const log = await openLmdbLog({ eventTypes, directory: join(directory.path, 'log'), random: systemRandom, logger: silentLogger });
  const writer = createWriter(log);
  await writer.register(1);
  const started: ReturnType<typeof startNode>[] = [];

  function startNode(nodeId: string, offsetMs: number) {
    const args = [
      '--import',
      'tsx',
      script,
      join(directory.path, 'log'),
      target.host,
      target.user,
      target.database,
      nodeId,
      String(offsetMs),
    ];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    endWithRunner(child);
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
    const ended = new Promise<void>((resolve) => void child.once('close', () => resolve()));
    const says = (what: string) => eventually(() => output.includes(`${nodeId} ${what}`), `${nodeId} ${what}`, 30_000);
    return { child, ended, says, output: () => output };
  }

  const first = startNode('first', 5 * 60_000);
  started.push(first);
  await first.says('leads at 1');
  const second = startNode('second', -5 * 60_000);
  started.push(second);
  await second.says('stands by at 1');
  const posts = async () => (await createReadModel(database, log.id).usersById([writer.userId(1)]))[0]?.postCount;
  return {
    writer,
    first,
    second,
    posts,
    status: async () => (await readProjectionStatuses(database, log, projections))[0]!,
    async [Symbol.asyncDispose]() {
      for (const { child, ended } of started) {
        child.kill('SIGCONT');
        child.kill('SIGKILL');
        await ended;
      }
      await log.close();
      await directory.remove();
    },
  };
}

async function timed(what: string, done: Promise<unknown>): Promise<void> {
  const begunAt = performance.now();
  await done;
  const tookMs = performance.now() - begunAt;
  console.log(`a projection was taken over ${Math.round(tookMs)} ms after its holder ${what}`);
  expectTiming(tookMs).toBeLessThan(takeOverMsMax);
}

test(
  'a holder that is stopped inside of its transaction is replaced, and what it writes late is refused',
  { timeout: 90_000 },
  async () => {
    await using nodes = await startTwoNodes();
    const { writer, first, second } = nodes;
    first.child.kill('SIGUSR2');
    await eventually(() => first.output().includes('will freeze'), 'the holder will stop itself');
    await writer.post(1, 1);
    await timed('was stopped inside of its transaction', second.says('leads at 2'));
    expect(await nodes.posts()).toBe(1);
    first.child.kill('SIGCONT');
    await first.says('stands by at 2');
    await writer.post(1, 2);
    await second.says('leads at 3');
    await first.says('stands by at 3');
    expect(await nodes.posts()).toBe(2);
    expect(await nodes.status()).toMatchObject({ heldBy: 'second', lagEvents: 0, stoppedBy: null, position: { commit: 3 } });
  },
);

test('a holder that is killed is replaced', { timeout: 90_000 }, async () => {
  await using nodes = await startTwoNodes();
  const { writer, first, second } = nodes;
  first.child.kill('SIGKILL');
  await timed('was killed', second.says('leads at 1'));
  await writer.post(1, 1);
  await second.says('leads at 2');
  expect(await nodes.posts()).toBe(1);
});

test('a holder that is told to stop hands over', { timeout: 90_000 }, async () => {
  await using nodes = await startTwoNodes();
  nodes.first.child.kill('SIGTERM');
  await timed('was told to stop', nodes.second.says('leads at 1'));
  expect(await nodes.status()).toMatchObject({ heldBy: 'second' });
});
