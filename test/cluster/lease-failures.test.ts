import { expect, test } from 'vitest';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { LogCorrupt, type EventLog } from '../../src/events/event-log.ts';
import { silentLogger, type Logger } from '../../src/platform/logger.ts';
import { createMetrics } from '../../src/platform/metrics.ts';
import type { Database } from '../../src/projections/postgres/database.ts';
import { networkProjection, projections } from '../../src/network/tables.ts';
import type { Projection } from '../../src/projections/projection.ts';
import { replay } from '../../src/projections/replay/replay.ts';
import { startProjection } from '../../src/projections/runner/runner.ts';
import { readProjectionStatuses } from '../../src/projections/runner/statuses.ts';
import { openReadSide } from '../../src/node/read-side.ts';
import { createShutdownStack } from '../../src/node/shutdown-stack.ts';
import { newNodeId } from '../support/node-id.ts';
import { eventually } from '../support/wait-for.ts';
import { usePostgres } from '../integration/projections/setup.ts';
import { createWriter } from '../integration/projections/writer.ts';
import { createLocalTransport } from '../../src/transport/local-transport.ts';

const postgres = usePostgres({ own: true });
const transport = createLocalTransport({ clock: systemClock });
const common = { transport, space: 'test', clock: systemClock, logger: silentLogger, metrics: createMetrics() };

/** Wraps a database to simulate a process that freezes right after it has acquired a lease, until `resume` is called. */
function freezeAfterLease(database: Database) {
  let resume = () => {};
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  let transactions = 0;
  const whenRunning = async () => (transactions < 2 ? undefined : resumed);
  const own: Database = {
    ...database,
    async query(query) {
      await whenRunning();
      return database.query(query);
    },
    async transaction(options, work) {
      await whenRunning();
      const result = await database.transaction(options, work);
      transactions += 1;
      return result;
    },
  };
  return { own, resume };
}

async function start(
  projection: Projection,
  log: EventLog,
  database: Database,
  nodeId = newNodeId(),
  isPartitioned = () => false,
  logger = silentLogger,
) {
  const running = await startProjection({ ...common, projection, nodeId, log, database, isPartitioned, logger });
  postgres.cleanUp(() => running.stop());
  return running;
}

const statusOf = async (database: Database, log: EventLog) => (await readProjectionStatuses(database, log, projections))[0]!;

test('a node that only runs jobs accepts an outdated read model, so that it can run the replay', async () => {
  const writer = createWriter();
  const { database, target } = await postgres.createDatabaseAt();
  await (await start({ ...networkProjection, version: 99 }, writer.log, database)).stop();
  const stack = createShutdownStack(silentLogger);
  postgres.cleanUp(() => stack.stop());
  const ports = {
    ...common,
    nodeId: newNodeId(),
    log: writer.log,
    onApplied: () => undefined,
    isPartitioned: () => false,
    isClusterUpToDate: () => true,
    projections,
    databaseConnections: 16,
  };
  expect((await openReadSide(target, { ...ports, roles: [] }, stack)).running).toEqual([]);
  await expect(openReadSide(target, { ...ports, roles: ['projections'] }, stack)).rejects.toMatchObject({ code: 'PROJECTION_OUTDATED' });
});

test('a PostgreSQL connection error names DATABASE_URL and explains the fix', async () => {
  const { database, target } = await postgres.createDatabaseAt();
  await database.query({ text: 'create role guest login' });
  const stack = createShutdownStack(silentLogger);
  postgres.cleanUp(() => stack.stop());
  const { log } = createWriter();
  const ports = {
    ...common,
    roles: ['gateway'] as const,
    nodeId: newNodeId(),
    log,
    onApplied: () => undefined,
    isPartitioned: () => false,
    isClusterUpToDate: () => true,
    projections,
    databaseConnections: 16,
  };
  const open = (user: string, name: string) =>
    openReadSide({ url: `postgresql:///${name}?user=${user}&host=${encodeURIComponent(target.host)}` }, ports, stack);
  const advice = 'correct the URL, or let that role create schemas in that database';
  await expect(open('starling', 'nowhere')).rejects.toThrow(`DATABASE_URL: database "nowhere" does not exist: ${advice}`);
  await expect(open('nobody', target.database)).rejects.toThrow(`DATABASE_URL: role "nobody" does not exist: ${advice}`);
  await expect(open('guest', target.database)).rejects.toThrow(/^DATABASE_URL: permission denied for .*: correct the URL, or let/);
});

test('a node opens no more connections than configured', async () => {
  const { database, target } = await postgres.createDatabaseAt();
  const stack = createShutdownStack(silentLogger);
  postgres.cleanUp(() => stack.stop());
  const ports = {
    ...common,
    roles: ['gateway', 'projections'] as const,
    nodeId: newNodeId(),
    log: createWriter().log,
    onApplied: () => undefined,
    isPartitioned: () => false,
    isClusterUpToDate: () => true,
    projections,
    databaseConnections: 10,
  };
  const readSide = await openReadSide(
    { url: `postgresql:///${target.database}?user=starling&host=${target.host}&application_name=node` },
    ports,
    stack,
  );
  const busy = Array.from({ length: 40 }, () => readSide.database.query({ text: 'select pg_sleep(0.1)' }));
  const [found] = await Promise.all([
    eventually(async () => {
      const [counted] = await database.query<{ requests: number; all: number }>({
        text: `select count(*) filter (where application_name = 'node')::int as requests, count(*)::int as all from pg_stat_activity
               where datname = current_database() and application_name <> 'starling'`,
      });
      return counted!.requests > 5 ? counted : undefined;
    }, 'requests have all their connections'),
    ...busy,
  ]);
  expect(found.all).toBeLessThanOrEqual(10);
});

test('a node with an outdated projection version yields to a node with the current version', async () => {
  const writer = createWriter();
  const database = await postgres.createDatabase();
  const old = await start(networkProjection, writer.log, database, 'old');
  await writer.register(1);
  await eventually(async () => (await old.status()).position?.commit === 1, 'the old one has applied it');
  const newer: Projection = { ...networkProjection, version: networkProjection.version + 1 };
  await replay({ ...common, projections: [newer], log: writer.log, database });
  await start(newer, writer.log, database, 'newer');
  await writer.post(1, 1);
  await eventually(async () => (await statusOf(database, writer.log)).position?.commit === 2, 'the newer node takes over');
  expect(await statusOf(database, writer.log)).toMatchObject({ heldBy: 'newer', stoppedBy: null });
  await eventually(async () => (await old.status()).heldBy === 'newer', 'the old one stands by');
});

test('a node that froze after acquiring the lease does not fence the current holder', async () => {
  const writer = createWriter();
  const database = await postgres.createDatabase();
  const { own, resume } = freezeAfterLease(database);
  const starting = start(networkProjection, writer.log, own, 'stopped');
  await eventually(async () => (await statusOf(database, writer.log)).heldBy === 'stopped', 'it has the lease');
  const leading = await start(networkProjection, writer.log, database, 'leading');
  await eventually(async () => (await leading.status()).heldBy === 'leading', 'another one leads');
  await writer.register(1);
  await eventually(async () => (await leading.status()).position?.commit === 1, 'it has applied all');
  const epoch = async () =>
    (await database.query({ text: 'select epoch from starling.checkpoints where projection = $1', values: [live] }))[0];
  const before = await epoch();
  resume();
  const stopped = await starting;
  await eventually(async () => (await stopped.status()).heldBy === 'leading', 'the one that was stopped stands by');
  expect(await epoch()).toEqual(before);
  expect(await statusOf(database, writer.log)).toMatchObject({ heldBy: 'leading', position: { commit: 1 } });
});

test('a lease that expires far in the future because of clock skew is still taken over', async () => {
  const writer = createWriter();
  const database = await postgres.createDatabase();
  const { own, resume } = freezeAfterLease(database);
  const starting = start(networkProjection, writer.log, own, 'stopped');
  await eventually(async () => (await statusOf(database, writer.log)).heldBy === 'stopped', 'it has the lease');
  await database.query({ text: `update starling.leases set expires_at = clock_timestamp() + interval '8 hours'` });
  const leading = await start(networkProjection, writer.log, database, 'leading');
  await eventually(async () => (await leading.status()).heldBy === 'leading', 'another one leads');
  resume();
  await starting;
});

test('a partitioned node gives up its projections, and acquires none until it reconnects', async () => {
  const writer = createWriter();
  const database = await postgres.createDatabase();
  let cutOff = false;
  const first = await start(networkProjection, writer.log, database, 'first', () => cutOff);
  const second = await start(networkProjection, writer.log, database, 'second');
  await eventually(async () => (await second.status()).heldBy === 'first', 'the second one stands by');
  cutOff = true;
  await eventually(async () => (await statusOf(database, writer.log)).heldBy === 'second', 'the second one takes over');
  await writer.register(1);
  await eventually(async () => (await statusOf(database, writer.log)).position?.commit === 1, 'the second node applies new events');
  await second.stop();
  await writer.post(1, 1);
  expect((await first.status()).heldBy).not.toBe('first');
  cutOff = false;
  await eventually(async () => (await first.status()).position?.commit === 2, 'the first node resumes after reconnecting');
});

test('an undecodable event appears in the shared status, even if the log has sparse positions', async () => {
  const writer = createWriter();
  await writer.register(1);
  const bad = await writer.post(1, 1);
  const damaged: EventLog = {
    ...writer.log,
    dense: false,
    async *subscribe(after, signal) {
      for await (const batch of writer.log.subscribe(after, signal)) {
        const intact = batch.filter(({ commit }) => commit < bad.commit);
        if (intact.length > 0) yield intact;
        if (intact.length < batch.length) throw new LogCorrupt(`commit ${bad.commit} cannot be decoded`);
      }
    },
  };
  const database = await postgres.createDatabase();
  await start(networkProjection, damaged, database, 'one');
  await eventually(async () => (await statusOf(database, damaged)).stoppedBy !== null, 'the projection has stopped');
  expect(await statusOf(database, damaged)).toMatchObject({
    heldBy: 'one',
    stoppedBy: `commit ${bad.commit} cannot be decoded`,
    position: { commit: 1 },
    lagEvents: 1,
  });
});

test('a stopped projection reports the stream and event type, and resumes after a replay', async () => {
  const writer = createWriter();
  await writer.register(1);
  const database = await postgres.createDatabase();
  const running = await start(networkProjection, writer.log, database);
  await eventually(async () => (await running.status()).position?.commit === 1, 'the projection has caught up');
  await database.query({ text: `alter table ${live}.posts add constraint damage check (false)` });
  const poison = await writer.post(1, 1);
  await eventually(async () => (await statusOf(database, writer.log)).stoppedBy !== null, 'the projection has stopped');
  expect((await statusOf(database, writer.log)).stoppedBy).toBe(
    `commit ${poison.commit} of user-${writer.userId(1)} (PostCreated): new row for relation "posts" violates check constraint "damage"`,
  );
  await replay({ ...common, projections: [networkProjection], log: writer.log, database });
  await eventually(async () => (await statusOf(database, writer.log)).position?.commit === poison.commit, 'the projection resumes');
  await eventually(async () => (await statusOf(database, writer.log)).stoppedBy === null, 'the error is cleared');
});

test('a projection resumes after the lease table was temporarily unavailable', async () => {
  const writer = createWriter();
  const database = await postgres.createDatabase();
  const warnings: string[] = [];
  const logger: Logger = { ...silentLogger, child: () => logger, warn: (_, message) => void warnings.push(message) };
  await start(networkProjection, writer.log, database, 'one');
  const standby = await start(networkProjection, writer.log, database, 'two', () => false, logger);
  await database.query({ text: 'alter table starling.leases rename to elsewhere' });
  expect(await standby.status()).toMatchObject({ heldBy: null, position: null });
  const [before] = await database.query<{ expires_at: Date }>({ text: 'select expires_at from starling.elsewhere' });
  await eventually(async () => {
    const [now] = await database.query<{ past: boolean }>({
      text: 'select clock_timestamp() > expires_at as past from starling.elsewhere',
    });
    return now!.past;
  }, 'some renewals have failed');
  expect(before).toBeDefined();
  expect(warnings, 'the warning is logged once, not for every attempt').toEqual(['waiting for the database']);
  await database.query({ text: 'alter table starling.elsewhere rename to leases' });
  await writer.register(1);
  await eventually(async () => (await statusOf(database, writer.log)).position?.commit === 1, 'the projection resumes');
});

test('all nodes report a replay as rebuilding, whichever node runs it', async () => {
  const writer = createWriter();
  await writer.register(1);
  const database = await postgres.createDatabase();
  const holder = await start(networkProjection, writer.log, database);
  await eventually(async () => (await holder.status()).position?.commit === 1, 'it has applied all');
  const seen: Promise<boolean>[] = [];
  await replay({
    ...common,
    projections: [
      {
        ...networkProjection,
        startLoad: (schema) => {
          const loader = networkProjection.startLoad!(schema);
          return {
            ...loader,
            take() {
              const write = loader.take();
              return async (session) => {
                seen.push(statusOf(database, writer.log).then(({ rebuilding }) => rebuilding));
                await seen[0];
                await write(session);
              };
            },
          };
        },
      },
    ],
    log: writer.log,
    database,
  });
  expect(await seen[0]).toBe(true);
  expect(await statusOf(database, writer.log)).toMatchObject({ rebuilding: false });
});
