import { describe, expect, test } from 'vitest';
import { LogUnavailable } from '../../../src/events/event-log.ts';
import { openReadSide } from '../../../src/node/read-side.ts';
import { createShutdownStack } from '../../../src/node/shutdown-stack.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger, type Logger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { balance } from '../../../src/projections/balancing/balancer.ts';
import { transferLease } from '../../../src/projections/balancing/transfer-lease.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import type { Projection } from '../../../src/projections/projection.ts';
import { takeReplayLock } from '../../../src/projections/runner/checkpoints.ts';
import { acquireLease, connectionName } from '../../../src/projections/runner/lease.ts';
import { startProjection } from '../../../src/projections/runner/runner.ts';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import { eventually } from '../../support/wait-for.ts';
import { usePostgres } from './setup.ts';
import { createWriter } from './writer.ts';

const postgres = usePostgres();

/** Records which node applied each commit. */
const recorder = (name: string, weight: number): Projection => ({
  name,
  schema: name,
  version: 1,
  weight,
  tables: [{ name: 'applied', create: 'create table schema.applied (number int, writer text)', indexes: [], key: '' }],
  async write(db, schema, commits) {
    const text = `insert into ${schema}.applied select unnest($1::int[]), current_setting('application_name')`;
    await db.query({ text, values: [commits.map(({ commit }) => commit)] });
  },
});
const [heavy, light] = [recorder('heavy', 2), recorder('light', 1)];

/** Starts the node `first`, which runs both projections. The tests run the rounds of the balancers themselves. */
async function startCluster() {
  const writer = createWriter();
  const { database, target } = await postgres.createDatabaseAt();
  const sql = (text: string) => database.query<Record<string, unknown>>({ text });
  const warnings: string[] = [];
  const logger: Logger = { ...silentLogger, child: () => logger, warn: (_, message) => void warnings.push(message) };

  async function join(nodeId: string, projections = [heavy, light]) {
    const own = await openDatabase(target, { logger, applicationName: connectionName(nodeId) });
    postgres.cleanUp(() => own.close());
    const ports = { nodeId, log: writer.log, database: own, clock: systemClock, logger, metrics: createMetrics() };
    const running = await Promise.all(projections.map((projection) => startProjection({ ...ports, projection })));
    postgres.cleanUp(() => Promise.all(running.map((each) => each.stop())));
    const node = { ...ports, projections, running, isPartitioned: () => false };
    await balance(node);
    return node;
  }
  const applied = (count: number) =>
    eventually(async () => (await sql(`select from heavy.applied join light.applied other using (number)`)).length === count, 'applied');

  const first = await join('first');
  await writer.register(1);
  await applied(1);
  return {
    writer,
    database,
    sql,
    warnings,
    first,
    join,
    applied,
    settle: () => sql(`update starling.projection_candidates set available_since = now() - interval '1 hour', renewed_at = now()`),
    holders: async () => (await sql('select node_id from starling.leases order by projection')).map((row) => row['node_id']),
  };
}

test('a node takes its share once it has settled, without warnings or terminated connections', async () => {
  const { writer, sql, warnings, first, join, applied, settle, holders } = await startCluster();
  const second = await join('second');
  expect(await holders()).toEqual(['first', 'first']);
  const sessions = () =>
    sql(`select pid from pg_stat_activity where application_name = '${connectionName('first')}' and datname = current_database()`);
  const before = await sessions();

  await settle();
  await eventually(async () => (await balance(second), await holders()).includes('second'), 'the lease has moved');
  await writer.post(1, 1);
  await applied(2);
  expect(await sql('select writer from light.applied order by number')).toEqual(
    ['first', 'second'].map((node) => ({ writer: connectionName(node) })),
  );
  expect(await first.running[1]!.status()).toMatchObject({ heldBy: 'second' });
  await expect.poll(() => first.metrics.text()).toContain('starling_projection_active{projection="light"} 0');
  expect(await second.metrics.text()).toContain('starling_projection_active{projection="light"} 1');

  for (const node of [first, second]) await balance(node);
  expect(await holders()).toEqual(['first', 'second']);
  expect(await sessions()).toEqual(expect.arrayContaining(before));
  expect(warnings).toEqual([]);
});

test('a node takes only a projection that it has', async () => {
  const { join, settle, holders } = await startCluster();
  const second = await join('second', [heavy]);
  await settle();
  await expect.poll(() => balance(second).then(holders)).toEqual(['second', 'first']);
});

test.each([
  ['is partitioned', { isPartitioned: () => true }],
  ['cannot reach the log', { log: { tail: () => Promise.reject(new LogUnavailable('no response')) } }],
])('a node that %s leaves its share to another one', async (_, fault) => {
  const { join, settle, holders } = await startCluster();
  const [second, third] = [await join('second'), await join('third')];
  await settle();
  await balance({ ...second, ...fault });
  expect(await holders()).toEqual(['first', 'first']);
  await expect.poll(() => balance(third).then(holders)).toEqual(['first', 'third']);
});

describe('nothing moves', () => {
  const candidates = 'starling.projection_candidates';
  test.each([
    ['from a node that is not a candidate', `delete from ${candidates} where node_id = 'first'`],
    ['to a node with another version', `update ${candidates} set version = 2 where node_id = 'second'`],
    ['to a node that has just been frozen', `update ${candidates} set renewed_at = now() - interval '4 s' where node_id = 'second'`],
    ['during the initial load', 'update starling.checkpoints set place = null'],
  ])('%s', async (_, change) => {
    const { sql, join, settle, holders } = await startCluster();
    const second = await join('second');
    await settle();
    await sql(change);
    await balance(second);
    expect(await holders()).toEqual(['first', 'first']);
  });

  test('during a replay, or while the holder is stuck in a batch', async () => {
    const { database, join, settle, holders } = await startCluster();
    const second = await join('second');
    await settle();
    await database.transaction({}, (db) => takeReplayLock(db).then(() => balance(second)));
    await database.transaction({}, async (db) => {
      await db.query({ text: 'update starling.checkpoints set place = place' });
      await expect(balance(second)).rejects.toThrow('lock timeout');
    });
    expect(await holders()).toEqual(['first', 'first']);
  });

  test('if the lease has changed hands since the move was chosen', async () => {
    const { database, holders } = await startCluster();
    await transferLease(database, { projection: 'light', from: 'former', to: 'second' });
    expect(await holders()).toEqual(['first', 'first']);
  });
});

test('taking an expired lease from a live node terminates only the connection that blocks that projection', async () => {
  const { database, sql, first } = await startCluster();
  await first.running[1]!.stop();
  await sql(`update starling.leases set expires_at = now() where projection = 'light'`);
  const getReport = () => ({ eventsPerSecond: 0, stoppedBy: null });
  await first.database.transaction({}, async (other) => {
    await other.query({ text: `update starling.checkpoints set place = place where projection = 'heavy'` });
    const stuck = first.database.transaction({}, async (db) => {
      await db.query({ text: `update starling.checkpoints set place = place where projection = 'light'` });
      const lease = await acquireLease({ ...first, database, nodeId: 'second', projection: 'light', version: 1, getReport });
      await lease!.release();
    });
    // The commit may meet the closed socket before the driver has read the server's reason.
    await expect(stuck).rejects.toThrow('PostgreSQL is not available');
  });
});

test.each(['local', 'nats'] as const)('only a node of a cluster runs a balancer (%s transport)', async (name) => {
  const { database, target } = await postgres.createDatabaseAt();
  const stack = createShutdownStack(silentLogger);
  const clock = systemClock;
  const node = { nodeId: 'one', space: 'test', clock, logger: silentLogger, metrics: createMetrics(), databaseConnections: 16 };
  const cluster = { transport: { ...createLocalTransport({ clock }), name }, isPartitioned: () => false, isClusterUpToDate: () => true };
  const work = { log: createWriter().log, projections: [light], onApplied: () => undefined };
  await openReadSide(target, { ...node, ...cluster, ...work, roles: ['projections'] }, stack);
  await stack.stop();
  const text = `select pg_relation_size('starling.projection_candidates') > 0 as used, count(*)::int from starling.projection_candidates`;
  expect(await database.query({ text })).toEqual([{ used: name === 'nats', count: 0 }]);
});
