import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createReadModel } from '../../src/network/read-model.ts';
import { migrateSchema } from '../../src/projections/migrate-schema.ts';
import { readProjectionStatuses } from '../../src/projections/runner/statuses.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { endWithRunner } from '../support/end-with-runner.ts';
import { startTestPostgres, type TestPostgres } from '../support/postgres.ts';
import { createTempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { createWriter } from '../integration/projections/writer.ts';
import { eventTypes } from '../../src/network/events.ts';
import { projections } from '../../src/network/tables.ts';
import { expectTiming } from '../support/timing.ts';

// Freezes and kills real processes that share a log and a database. The failover time is printed and should be under 5 s. The asserted
// limit leaves headroom for a busy machine.
const failoverMsMax = 15_000;
const script = fileURLToPath(new URL('lease-process.ts', import.meta.url));

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startTestPostgres();
});
afterAll(() => postgres.stop());

async function startTwoNodes() {
  const directory = await createTempDir('lease');
  const { database, target } = await postgres.createDatabase();
  await migrateSchema(database);
  const log = await openLmdbLog({ eventTypes, directory: join(directory.path, 'log'), random: systemRandom, logger: silentLogger });
  const writer = createWriter(log);
  await writer.register(1);
  const started: ReturnType<typeof startNode>[] = [];

  function startNode(nodeId: string, offsetMs: number) {
    const args = [script, join(directory.path, 'log'), target.host, target.user, target.database, nodeId, String(offsetMs)];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    endWithRunner(child);
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
    const ended = new Promise<void>((resolve) => void child.once('close', () => resolve()));
    const waitForOutput = (what: string) => eventually(() => output.includes(`${nodeId} ${what}`), `${nodeId} ${what}`, 30_000);
    return { child, ended, waitForOutput, output: () => output };
  }

  const first = startNode('first', 5 * 60_000);
  started.push(first);
  await first.waitForOutput('leads at 1');
  const second = startNode('second', -5 * 60_000);
  started.push(second);
  await second.waitForOutput('stands by at 1');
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

async function expectFastFailover(what: string, done: Promise<unknown>): Promise<void> {
  const startedAt = performance.now();
  await done;
  const tookMs = performance.now() - startedAt;
  console.log(`a projection was taken over ${Math.round(tookMs)} ms after its holder ${what}`);
  expectTiming(tookMs).toBeLessThan(failoverMsMax);
}

test('a lease holder that freezes inside a transaction is replaced, and its late write is rejected', async () => {
  await using nodes = await startTwoNodes();
  const { writer, first, second } = nodes;
  first.child.kill('SIGUSR2');
  await eventually(() => first.output().includes('will freeze'), 'the holder will stop itself');
  await writer.post(1, 1);
  await expectFastFailover('was stopped inside of its transaction', second.waitForOutput('leads at 2'));
  expect(await nodes.posts()).toBe(1);
  first.child.kill('SIGCONT');
  await first.waitForOutput('stands by at 2');
  await writer.post(1, 2);
  await second.waitForOutput('leads at 3');
  await first.waitForOutput('stands by at 3');
  expect(await nodes.posts()).toBe(2);
  expect(await nodes.status()).toMatchObject({ heldBy: 'second', lagEvents: 0, stoppedBy: null, position: { commit: 3 } });
});

test('a lease holder that is killed is replaced', async () => {
  await using nodes = await startTwoNodes();
  const { writer, first, second } = nodes;
  first.child.kill('SIGKILL');
  await expectFastFailover('was killed', second.waitForOutput('leads at 1'));
  await writer.post(1, 1);
  await second.waitForOutput('leads at 2');
  expect(await nodes.posts()).toBe(1);
});

test('a lease holder hands over on SIGTERM', async () => {
  await using nodes = await startTwoNodes();
  nodes.first.child.kill('SIGTERM');
  await expectFastFailover('received SIGTERM', nodes.second.waitForOutput('leads at 1'));
  expect(await nodes.status()).toMatchObject({ heldBy: 'second' });
});
