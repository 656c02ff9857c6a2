import { live } from '../../../src/network/model/sql/live-schema.ts';
import { newNodeId } from '../../support/node-id.ts';
import { describe, expect, it } from 'vitest';
import { systemClock } from '../../../src/platform/clock.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { claim } from '../../../src/projections/runner/checkpoints.ts';
import { createCaughtUp } from '../../../src/projections/runner/caught-up.ts';
import { createReadModel } from '../../../src/network/read-model.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { watchDatabase } from '../../../src/projections/runner/database-watch.ts';
import { recreateMissingTables } from '../../../src/projections/runner/missing-tables.ts';
import { networkProjection, projections } from '../../../src/network/tables.ts';
import type { Projection } from '../../../src/projections/projection.ts';
import { startProjection } from '../../../src/projections/runner/runner.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { eventually } from '../../support/wait-for.ts';
import { allProjections, usePostgres, type Projected } from './setup.ts';
import { createWriter, postIdOf } from './writer.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { expectTiming } from '../../support/timing.ts';

const postgres = usePostgres({ own: true });

const start = async (projection: Projection, log: EventLog, database: Database, nodeId = newNodeId()) => {
  const running = await startProjection({
    nodeId,
    projection,
    log,
    database,
    clock: systemClock,
    logger: silentLogger,
    metrics: createMetrics(),
  });
  postgres.cleanUp(() => running.stop());
  return running;
};

/** Watches the database and recreates missing tables, as a node does. */
const watch = async ({ database, caughtUp, running }: Projected, { id: logId }: EventLog) => {
  const ports = { database, clock: systemClock, logger: silentLogger };
  const restore = () => recreateMissingTables(database, { ...ports, projections: allProjections, logId });
  const watching = await watchDatabase({ ...ports, caughtUp, projections: running, restore });
  postgres.cleanUp(() => watching.stop());
};

describe('a projection', () => {
  it('applies single posts without waiting for a full batch', async () => {
    const writer = createWriter();
    const { reach, readModel } = await postgres.project(writer.log, [networkProjection]);
    await reach(await writer.register(1));
    const durations: number[] = [];
    for (let post = 1; post <= 40; post += 1) {
      const before = performance.now();
      await reach(await writer.post(1, post));
      durations.push(performance.now() - before);
    }
    expect((await readModel.usersById([writer.userId(1)]))[0]).toMatchObject({ postCount: 40 });
    // This takes about 4 ms on a busy machine. The limit allows for a much busier one.
    expectTiming(durations.toSorted((a, b) => a - b)[20]!).toBeLessThan(50);
  });

  it('reports its progress to other processes as well as its own', async () => {
    const writer = createWriter();
    const { caughtUp, readModel, database } = await postgres.project(writer.log, [networkProjection]);
    // Simulates a gateway that runs no projections and has to poll.
    const remoteCaughtUp = createCaughtUp({ readModel: createReadModel(database, writer.log.id), clock: systemClock });
    postgres.cleanUp(async () => remoteCaughtUp.close());
    await writer.register(1);
    const medianMs = async (waiting: typeof caughtUp, firstPost: number) => {
      const durations: number[] = [];
      for (let post = firstPost; post < firstPost + 40; post += 1) {
        const position = await writer.post(1, post);
        const before = performance.now();
        expect(await waiting.waitFor(['network'], position, 10_000)).toBe(true);
        durations.push(performance.now() - before);
      }
      return durations.toSorted((a, b) => a - b)[20]!;
    };
    const localMs = await medianMs(caughtUp, 1);
    const remoteMs = await medianMs(remoteCaughtUp, 100);
    console.log(`caught up after ${localMs.toFixed(1)} ms in the process of the projection, after ${remoteMs.toFixed(1)} ms in another`);
    expectTiming(remoteMs - localMs).toBeLessThan(50);
    expect((await readModel.usersById([writer.userId(1)]))[0]).toMatchObject({ postCount: 80 });
  });

  it('resumes from its checkpoint after a restart', async () => {
    const writer = createWriter();
    const database = await postgres.createDatabase();
    await writer.register(1);
    const first = await postgres.project(writer.log, allProjections, database);
    await first.reach(await writer.post(1, 1));
    await Promise.all(first.running.map((each) => each.stop()));
    await writer.post(1, 2);
    const second = await postgres.project(writer.log, allProjections, database);
    await second.reach(await writer.post(1, 3));
    expect((await second.readModel.usersById([writer.userId(1)]))[0]).toMatchObject({ postCount: 3 });
  });

  it('fails over to the standby node as soon as the active one stops', async () => {
    const writer = createWriter();
    const database = await postgres.createDatabase();
    const first = await start(networkProjection, writer.log, database, 'first');
    const { running, reach, readModel } = await postgres.project(writer.log, [networkProjection], database);
    await reach(await writer.register(1));
    const [second] = running;
    expect(await first.status()).toMatchObject({ heldBy: 'first', position: { commit: 1 } });
    expect(await second!.status()).toMatchObject({ heldBy: 'first', position: { commit: 1 }, stoppedBy: null });
    await first.stop();
    await reach(await writer.post(1, 1));
    expect(await second!.status()).toMatchObject({ heldBy: expect.not.stringMatching('first'), position: { commit: 2 } });
    expect((await readModel.usersById([writer.userId(1)]))[0]).toMatchObject({ postCount: 1 });
  });

  it('is fenced off and goes on standby when another node claims it', async () => {
    const writer = createWriter();
    const database = await postgres.createDatabase();
    const first = await start(networkProjection, writer.log, database, 'first');
    await database.query({ text: `update starling.leases set node_id = 'thief', expires_at = clock_timestamp() + interval '1 hour'` });
    await claim(database, networkProjection, writer.log.id, 'thief');
    await writer.register(1);
    await eventually(async () => (await first.status()).heldBy === 'thief', 'the first node is on standby');
    expect((await first.status()).position).toBeNull();
    // The other node never had a database session, so only the expiry of its lease reveals that it is gone.
    await database.query({ text: `update starling.leases set expires_at = clock_timestamp()` });
    await eventually(async () => (await first.status()).position?.commit === 1, 'the first node resumes');
    expect((await first.status()).heldBy).toBe('first');
  });

  it('reports its lag in the metrics, even when stopped', async () => {
    const writer = createWriter();
    await writer.register(1);
    await writer.post(1, 1, 'nul \0 nul');
    await writer.post(1, 2);
    const database = await postgres.createDatabase();
    const metrics = createMetrics();
    const common = { database, clock: systemClock, logger: silentLogger, metrics };
    const running = await startProjection({ nodeId: newNodeId(), projection: networkProjection, log: writer.log, ...common });
    postgres.cleanUp(() => running.stop());
    await eventually(async () => (await running.status()).stoppedBy !== null, 'the projection has stopped');
    expect(await metrics.text()).toContain('starling_projection_lag_commits{projection="network"} 2');
    await writer.post(1, 3);
    expect(await metrics.text()).toContain('starling_projection_lag_commits{projection="network"} 3');
  });

  it('stops just before an event that it cannot apply and reports it, without affecting other projections', async () => {
    const writer = createWriter();
    await writer.register(1);
    await writer.post(1, 1);
    const poison = await writer.post(1, 2, 'nul \0 nul');
    const last = await writer.post(1, 3);
    const { running, readModel, caughtUp } = await postgres.project(writer.log);
    expect(await caughtUp.waitFor(['statistics'], last, 10_000)).toBe(true);
    const network = running.find(({ name }) => name === 'network')!;
    await eventually(async () => (await network.status()).stoppedBy !== null, 'the projection has stopped');
    const status = await network.status();
    expect(status.stoppedBy).toBe(
      `commit ${poison.commit} of user-${writer.userId(1)} (PostCreated): invalid byte sequence for encoding "UTF8": 0x00`,
    );
    expect(status).toMatchObject({ position: { commit: poison.commit - 1 }, lagEvents: 2 });
    expect((await readModel.publicTimeline(null, { take: 'first', count: 10 })).rows.map(({ id }) => id)).toEqual([postIdOf(1)]);
    expect(await caughtUp.waitFor(['network'], last, 50)).toBe(false);
  });

  it('resumes when the cause is fixed, and attributes only data errors to an event', async () => {
    const writer = createWriter();
    const database = await postgres.createDatabase();
    // This clock runs 60 times faster.
    const clock = { ...systemClock, monotonicMs: () => 60 * systemClock.monotonicMs() };
    const common = { nodeId: newNodeId(), log: writer.log, database, clock, logger: silentLogger, metrics: createMetrics() };
    const running = await startProjection({ ...common, projection: networkProjection });
    postgres.cleanUp(() => running.stop());
    const stoppedBy = async () => (await running.status()).stoppedBy;
    await database.query({ text: `alter table ${live}.users add constraint damage check (false)` });
    await writer.register(1);
    await eventually(async () => /^commit 1 of .*"damage"$/.test((await stoppedBy()) ?? ''), 'the error names the event');
    await database.query({ text: `alter table ${live}.users drop constraint damage` });
    await eventually(async () => (await running.status()).position?.commit === 1, 'the projection resumes');
    expect(await stoppedBy()).toBeNull();
    await database.query({ text: `alter table ${live}.posts rename to elsewhere` });
    await writer.post(1, 1);
    const reason = `relation "${live}.posts" does not exist: run "npx starling replay network"`;
    await eventually(async () => (await stoppedBy()) === reason, 'the error names the table');
    await database.query({ text: `alter table ${live}.elsewhere rename to posts` });
    await eventually(async () => (await running.status()).position?.commit === 2, 'the projection resumes again');
  });

  it('stops when a commit is missing from a stream', async () => {
    const writer = createWriter();
    await writer.register(1);
    await writer.post(1, 1);
    await writer.post(1, 2);
    const whole = writer.log;
    const lossy: EventLog = {
      ...whole,
      async *subscribe(after, signal) {
        for await (const batch of whole.subscribe(after, signal)) yield batch.filter(({ commit }) => commit !== 2);
      },
    };
    const running = await start(networkProjection, lossy, await postgres.createDatabase());
    await eventually(async () => (await running.status()).stoppedBy !== null, 'the projection has stopped');
    expect((await running.status()).stoppedBy).toMatch(
      /^commit 3 of user-.* follows 2, but the last one seen there is 1: a commit is missing$/,
    );
    expect((await running.status()).position).toMatchObject({ commit: 1 });
  });

  it('rejects the database of another log, and explains the fix', async () => {
    const database = await postgres.createDatabase();
    await start(networkProjection, createMemoryLog({ eventTypes, random: seededRandom(1) }), database);
    const other = createMemoryLog({ eventTypes, random: seededRandom(2) });
    await expect(start(networkProjection, other, database)).rejects.toMatchObject({
      code: 'DATABASE_OF_ANOTHER_LOG',
      message: expect.stringMatching(/moved or is not mounted, make it available again\. Otherwise give each log its own database/),
    });
  });

  it('rejects rows of another version, and explains the fix', async () => {
    const writer = createWriter();
    const database = await postgres.createDatabase();
    await start(networkProjection, writer.log, database);
    await expect(start({ ...networkProjection, version: 99 }, writer.log, database)).rejects.toMatchObject({
      code: 'PROJECTION_OUTDATED',
      message: expect.stringContaining('npx starling replay network'),
    });
  });

  it('does not touch a schema that is not its own', async () => {
    const writer = createWriter();
    const database = await postgres.createDatabase();
    await database.query({ text: `create schema ${live}` });
    await expect(start(networkProjection, writer.log, database)).rejects.toThrow('rename or drop it');
  });

  it('applies every event exactly once across a PostgreSQL crash', async () => {
    const writer = createWriter();
    const { readModel, reach } = await postgres.project(writer.log);
    for (let user = 0; user < 5; user += 1) await writer.register(user);
    const restarts = postgres.server.restarts();
    let post = 0;
    const write = async (count: number) => {
      let last = await writer.post(post % 5, ++post);
      for (let more = 1; more < count; more += 1) last = await writer.post(post % 5, ++post);
      return last;
    };
    await reach(await write(200));
    const writing = write(2_000);
    process.kill(postgres.server.pid()!, 'SIGKILL');
    await writing;
    await eventually(() => postgres.server.restarts() > restarts, 'PostgreSQL is back', 20_000);
    await reach(await write(200), 30_000);
    const rows = await readModel.usersById([0, 1, 2, 3, 4].map((user) => writer.userId(user)));
    expect(rows.reduce((sum, row) => sum + row!.postCount, 0)).toBe(2_400);
    expect((await readModel.statistics()).amount).toBe(0); // no run was started
  });

  it('reapplies events lost in a PostgreSQL crash, even if no new events arrive', async () => {
    const writer = createWriter();
    const projected = await postgres.project(writer.log);
    const { reach, readModel } = projected;
    await watch(projected, writer.log);
    const restarts = postgres.server.restarts();
    const last = await writer.register(1);
    await reach(last);
    // Crash while the asynchronous commit can still be lost.
    process.kill(postgres.server.pid()!, 'SIGKILL');
    await eventually(() => postgres.server.restarts() > restarts, 'PostgreSQL is back', 20_000);
    await reach(last);
    expect((await readModel.usersById([writer.userId(1)]))[0]).not.toBeNull();
  });

  it('recreates its tables if the database comes back empty', async () => {
    const writer = createWriter();
    const projected = await postgres.project(writer.log);
    const { database, reach, readModel } = projected;
    await watch(projected, writer.log);
    const last = await writer.register(1);
    await reach(last);
    await database.query({ text: `drop schema starling, ${projections.map(({ schema }) => schema).join()} cascade` });
    await database.query({
      text: 'select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()',
    });
    const user = () =>
      readModel.usersById([writer.userId(1)]).then(
        ([found]) => found,
        () => undefined,
      );
    expect(await eventually(user, 'the read model is built again', 20_000)).toMatchObject({ id: writer.userId(1) });
  });
});
