import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { tempDir } from '../support/temp-dir.ts';
import { runStarling } from '../support/starling-process.ts';
import { eventTypes } from '../../src/network/events.ts';

const nats = { NATS_URL: 'nats://127.0.0.1:4' };
const database = { DATABASE_URL: 'postgresql:///x?host=/nowhere' };

// If such a node started anyway, it would silently form a separate system.
test.each([
  ['gateway', {}, 'a node that runs only gateway needs NATS_URL to reach the other nodes'],
  ['actors,projections', nats, 'needs a shared event log: use --log jetstream or --log eventstoredb'],
  ['gateway', { ...nats, STARLING_LOG: 'jetstream' }, "needs DATABASE_URL, the cluster's shared PostgreSQL database"],
  ['actors,cook', {}, '--roles: "cook" is not a role: use one of gateway, actors, projections, or several separated by commas'],
  ['actors', { STARLING_LOG: 'jetstream' }, 'STARLING_LOG: jetstream requires NATS_URL to be set'],
  [
    'actors',
    { ...nats, ...database, STARLING_LOG: 'kafka' },
    'STARLING_LOG: "kafka" is not an event log engine: use one of lmdb, jetstream, eventstoredb',
  ],
  ['actors', { ...nats, STARLING_LOG: 'eventstoredb' }, 'STARLING_LOG: eventstoredb requires EVENTSTOREDB_URL'],
  [
    'actors',
    { ...nats, STARLING_LOG: 'jetstream', STARLING_LOG_REPLICAS: '2' },
    'STARLING_LOG_REPLICAS: "2" is not a valid number of replicas: use 1, 3 or 5',
  ],
])('rejects missing or invalid cluster settings for the roles %s', async (roles, env, message) => {
  const { exitCode, output } = await runStarling(['start', '--roles', roles, '--data', await tempDir('roles')], { env });
  expect(output).toContain(message);
  expect(exitCode).toBe(2);
});

test('an actor node reports a missing NATS_URL and an unreachable NATS server', async () => {
  const unset = await runStarling(['actors']);
  expect(unset).toMatchObject({ exitCode: 2, output: expect.stringContaining('NATS_URL: this setting is required') });
  const unreachable = await runStarling(['actors'], { env: nats });
  expect(unreachable).toMatchObject({ exitCode: 1, output: expect.stringContaining('127.0.0.1:4') });
});

test.each([['replay'], ['backup', 'b.tar.gz']])('%s needs no local data directory if the log is external', async (...command) => {
  const data = join(await tempDir('roles'), 'none');
  const env = { ...nats, ...database, STARLING_LOG: 'jetstream', STARLING_DATA: data };
  expect(await runStarling(command, { env })).toMatchObject({ exitCode: 1, output: expect.stringContaining('cannot connect to NATS') });
});

test('status inspects the cluster at NATS_URL, unless a data directory is given', async () => {
  expect(await runStarling(['status'], { env: nats })).toMatchObject({
    exitCode: 1,
    output: expect.stringContaining('cannot connect to NATS'),
  });
  const data = join(await tempDir('roles'), 'none');
  expect(await runStarling(['status', '--data', data], { env: nats })).toMatchObject({
    exitCode: 1,
    output: expect.stringContaining(`Starling is not running on ${data}`),
  });
  const server = await startNatsServer({ jetStream: true });
  onTestFinished(() => server.remove());
  const log = await openJetStreamLog({
    eventTypes,
    servers: [server.url],
    space: 'starling',
    replicas: 1,
    name: 'test',
    clock: systemClock,
    random: systemRandom,
    logger: silentLogger,
  });
  await log.close();
  const { exitCode, output } = await runStarling(['status'], { env: { NATS_URL: server.url } });
  expect(output).toMatch(/0 commits[\s\S]*0 of 256 are served[\s\S]*No nodes found[\s\S]*Set DATABASE_URL[\s\S]*NOT WELL/);
  expect(exitCode).toBe(1);

  const postgres = await startTestPostgres();
  onTestFinished(() => postgres.stop());
  const { target } = await postgres.createDatabase();
  const url = `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`;
  const untouched = await runStarling(['status'], { env: { NATS_URL: server.url, DATABASE_URL: url } });
  expect(untouched.output).toMatch(/network +up to date, 0 events\/s, not running on any node[\s\S]*NOT WELL/);
  expect(untouched.exitCode).toBe(1);
});
