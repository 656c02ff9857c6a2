import { describe, expect, test } from 'vitest';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { userStreamOf } from '../../../src/events/ids.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import type { ReplayProgress } from '../../../src/projections/replay/progress.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { findCheckpoint, replayLock } from '../../../src/projections/runner/checkpoints.ts';
import { startProjection } from '../../../src/projections/runner/runner.ts';
import { newNodeId } from '../../support/node-id.ts';
import { eventually } from '../../support/wait-for.ts';
import { usePostgres } from './setup.ts';
import { createWriter } from './writer.ts';

const postgres = usePostgres();
const ports = { projections: [networkProjection], clock: systemClock, logger: silentLogger };
const locksHere = 'pg_locks where database = (select oid from pg_database where datname = current_database())';

async function startWithPosts(count: number) {
  const writer = createWriter();
  await writer.register(1);
  for (let post = 1; post < count; post++) await writer.post(1, post);
  const projected = await postgres.project(writer.log, ports.projections);
  await projected.reach(await writer.post(1, count));
  return { writer, log: writer.log, ...projected };
}

test('a throttled replay pauses, builds one index at a time, and holds no snapshot for its lock', async () => {
  const { log, database } = await startWithPosts(1_500);
  let [pauses, building] = [0, 0];
  const seen = new Set<string>();
  const inspectSql = `select current_setting('max_parallel_maintenance_workers') as workers, backend_xmin as snapshot from pg_stat_activity
    where pid in (select pid from ${locksHere} and objid = ${replayLock % 2 ** 32})`;
  const transaction: Database['transaction'] = (options, work) =>
    database.transaction(options, (session) =>
      work({
        async query<Row extends object>(statement: { text: string }) {
          if (!/^create (unique )?index/.test(statement.text)) return session.query<Row>(statement);
          seen.add(JSON.stringify([++building, ...(await session.query({ text: inspectSql }))]));
          return session.query<Row>(statement).finally(() => building--);
        },
      }),
    );
  const throttle = { isThrottling: () => true, pauseMsAfter: () => (pauses++, 0) };
  const { projections } = await replay({ ...ports, log, database, background: { database: { ...database, transaction } }, throttle });
  expect(projections).toMatchObject([{ outcome: 'equal', swapped: true }]);
  expect(pauses).toBeGreaterThan(0);
  expect([...seen]).toEqual(['[1,{"workers":"0","snapshot":null}]']);
});

test('a swap that waits for a vacuum does not block the projection, and invalidates caches only if rows differ', async () => {
  const { writer, log, database, reach } = await startWithPosts(1);
  const generation = async () => (await findCheckpoint(database, live))!.generation;
  const before = await generation();
  const { replaying } = await database.transaction({}, async (vacuum) => {
    await vacuum.query({ text: `set local idle_in_transaction_session_timeout = 0; lock ${live}.follows in share update exclusive mode` });
    const started = replay({ ...ports, log, database });
    const waits = async () => (await database.query({ text: `select from ${locksHere} and not granted` })).length > 0;
    await eventually(waits, 'the swap waits', 20_000);
    await reach(await writer.post(1, 2), 5_000);
    return { replaying: started };
  });
  expect((await replaying).projections).toMatchObject([{ outcome: 'equal', swapped: true }]);
  await reach(await writer.post(1, 3));
  expect(await generation()).toBe(before);

  expect(await database.query({ text: `delete from ${live}.posts returning 1` })).toHaveLength(3);
  await replay({ ...ports, log, database, force: true });
  expect(await generation()).not.toBe(before);
});

/** Starts the cleanup of a deleted account, which pauses after one step until `resume` is called. */
async function startWithPausedCleanup() {
  const writer = createWriter();
  for (const user of [1, 2]) await writer.register(user);
  await writer.post(1, 1);
  await writer.append(userStreamOf(writer.userId(1)), [{ type: 'AccountDeleted' }]);
  const { log } = writer;
  const database = await postgres.createDatabase();
  let [steps, skippedMs] = [0, 0];
  // The first step comes before the first event.
  const throttle = { isThrottling: () => true, pauseMsAfter: () => (++steps === 2 ? 60_000 : 0) };
  const clock = { ...systemClock, monotonicMs: () => systemClock.monotonicMs() + skippedMs };
  const running = await startProjection({
    ...ports,
    clock,
    projection: networkProjection,
    nodeId: newNodeId(),
    log,
    database,
    throttle,
    metrics: createMetrics(),
  });
  postgres.cleanUp(() => running.stop());
  await eventually(() => steps >= 2, 'the removal has begun');
  const resume = () => ((skippedMs = 60_000), writer.post(2, 3));
  return { writer, log, database, running, steps: () => steps, resume };
}

test('applies new events while the cleanup of a deleted account is paused', async () => {
  const { writer, database, running, steps, resume } = await startWithPausedCleanup();
  const { commit } = await writer.post(2, 2);
  await eventually(async () => (await running.status()).position?.commit === commit, 'the post can be read');
  expect(steps()).toBe(2);
  await resume();
  await eventually(async () => !(await networkProjection.cleanUp!.isNeeded(database, live)), 'the rows are gone');
});

describe('a replay while the rows of a deleted account are being removed', () => {
  const whenItWaits = (then: () => unknown) => {
    let waits = 0;
    return ({ phase }: ReplayProgress) => void (phase.startsWith('waiting') && waits++ === 0 && then());
  };

  test('waits for the cleanup, and does not swap differing rows', async () => {
    const { log, database, resume } = await startWithPausedCleanup();
    await database.query({ text: `update ${live}.users set name = 'not from the log'` });
    const { projections } = await replay({ ...ports, log, database, onProgress: whenItWaits(resume) });
    expect(projections).toMatchObject([{ outcome: 'different', swapped: false }]);
  });

  test('removes its shadow checkpoint when canceled', async () => {
    const { log, database } = await startWithPausedCleanup();
    const cancelling = new AbortController();
    const onProgress = whenItWaits(() => cancelling.abort(new Error('cancelled')));
    await expect(replay({ ...ports, log, database, onProgress, signal: cancelling.signal })).rejects.toThrow('cancelled');
    expect(await findCheckpoint(database, `${live}_shadow`)).toBeUndefined();
  });

  test.each(['is forced', 'has no running projection to wait for'])('skips the comparison and reports why if it %s', async (reason) => {
    const { log, database, running } = await startWithPausedCleanup();
    const force = reason === 'is forced';
    if (!force) await running.stop();
    const { projections } = await replay({ ...ports, log, database, force });
    expect(projections).toMatchObject([{ outcome: 'not-comparable', detail: expect.stringContaining('deleted account'), swapped: true }]);
  });
});

test("following a popular user does not scan that user's notifications, even with stale planner statistics", async () => {
  const { writer, log, database, running } = await startWithPosts(1);
  await running[0]!.stop();
  const follow = (await log.commitAt(await writer.follow(2, 1)))!;
  const fill = (recipient: string, count: number) => `insert into ${live}.notifications
    select ${recipient}, 'FOLLOW', id, id, -n, 0, false, false from generate_series(1, ${count}) n, lateral (select md5((n % 1000)::text)::uuid as id) actor`;
  await database.transaction({}, async (session) => {
    await session.query({
      text: `${fill('gen_random_uuid()', 10_000)}; analyze ${live}.notifications; ${fill(`'${writer.userId(1)}'`, 1_000)}`,
    });
    await session.query({ text: 'set local plan_cache_mode = force_generic_plan' });
    await networkProjection.write(session, live, [follow]);
    const text = `select idx_tup_fetch::int as rows from pg_stat_xact_user_tables where relid = '${live}.notifications'::regclass`;
    expect((await session.query<{ rows: number }>({ text }))[0]!.rows).toBeLessThan(100);
  });
});
