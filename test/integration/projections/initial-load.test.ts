import { beforeAll, describe, expect, it } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { userStreamOf } from '../../../src/events/ids.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { systemClock as clock } from '../../../src/platform/clock.ts';
import { silentLogger as logger } from '../../../src/platform/logger.ts';
import { runAll, type Database, type Queryable } from '../../../src/projections/postgres/database.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import { statisticsProjection } from '../../../src/projections/statistics/projection.ts';
import type { Projection } from '../../../src/projections/projection.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { writeHistory } from './history.ts';
import { readCatalog, startRunner, untilWaitingForLock } from './initial-load-setup.ts';
import { usePostgres } from './setup.ts';
import { createWriter } from './writer.ts';

const postgres = usePostgres();
const writer = createWriter();
const { log } = writer;
const { startLoad: _, ...withoutLoader } = networkProjection;
let expected: { rows: object[]; catalog: object[] };

beforeAll(async () => {
  await writeHistory(1, { writer });
  await writer.append(userStreamOf(writer.userId(1)), [{ type: 'AccountDeleted' }]);
  for (let count = 0; count < limits.bulkLoadCommitsMin; count++)
    await writer.append(userStreamOf(writer.userId(0)), [{ type: 'CommandNoted' }]);
  const reference = await startRunner(postgres, log, { projection: withoutLoader });
  expected = { rows: await reference.finish(), catalog: await readCatalog(reference.database) };
});

/** Returns the network projection with a statement that runs in the middle of its bulk load. */
function withStatement(sql: string): Projection {
  return {
    ...networkProjection,
    startLoad(schema) {
      const loader = networkProjection.startLoad!(schema);
      return { ...loader, afterLoad: () => [sql, ...loader.afterLoad()] };
    },
  };
}

type Runner = Awaited<ReturnType<typeof startRunner>>;

/** Starts a load, and keeps it inside a statement until `work` has finished. */
async function duringLoad(work: (runner: Runner, database: Database) => Promise<unknown>): Promise<Runner> {
  const database = await postgres.createDatabase();
  return database.transaction({}, async (db) => {
    await db.query({ text: 'set local idle_in_transaction_session_timeout = 0; select pg_advisory_xact_lock(1)' });
    const projection = withStatement('set local lock_timeout = 0; select pg_advisory_xact_lock(1)');
    const runner = await startRunner(postgres, log, { database, projection });
    await untilWaitingForLock(database);
    await work(runner, database);
    return runner;
  });
}

async function expectComplete({ finish, database }: Runner): Promise<void> {
  expect({ rows: await finish(), catalog: await readCatalog(database) }).toEqual(expected);
}

describe('the bulk load of an empty read model', () => {
  it('gives the same rows and indexes when three nodes start together, and leaves the gate closed', async () => {
    const database = await postgres.createDatabase();
    const runners = await Promise.all([1, 2, 3].map(() => startRunner(postgres, log, { database })));
    await expectComplete(runners[0]!);
    expect(runners.map(({ seen }) => seen.applied)).toEqual([0, 0, 0]);
    expect(await database.query({ text: 'select is_building from starling.checkpoints' })).toEqual([{ is_building: true }]);
  });

  it('leaves a connection for leases when every projection loads at once', async () => {
    const { database, target } = await postgres.createDatabaseAt();
    const pool = await openDatabase(target, { logger, poolSize: 2 });
    postgres.cleanUp(() => pool.close());
    await database.transaction({}, async (db) => {
      await db.query({ text: 'set local idle_in_transaction_session_timeout = 0; select pg_advisory_xact_lock(1)' });
      const loader = {
        add() {},
        take: () => (loading: Queryable) => runAll(loading, [{ text: 'select pg_advisory_xact_lock(1)' }]),
        afterLoad: () => [],
      };
      for (const name of ['first', 'second']) {
        const projection = { ...statisticsProjection, name, schema: name, startLoad: () => loader };
        const { status } = await startRunner(postgres, log, { database: pool, projection });
        await expect.poll(status, { timeout: 30_000 }).toMatchObject({ loading: { phase: 'loading the event log' } });
      }
      await untilWaitingForLock(database);
      const readLeases = () => database.query({ text: 'select min(expires_at) from starling.leases' });
      const before = await readLeases();
      await expect.poll(readLeases, { timeout: 8_000 }).not.toEqual(before);
    });
  });

  it('is not used for a short log', async () => {
    const short = createWriter();
    await short.register(1);
    const { finish, seen } = await startRunner(postgres, short.log);
    await finish();
    expect(seen).toEqual({ applied: 1, warnings: [] });
  });

  it('reports its progress, stops in the middle of a statement, and is repeated by the next node', async () => {
    const stopped = await duringLoad(async (runner, database) => {
      expect(await runner.status()).toMatchObject({ position: null, rebuilding: true, loading: { phase: 'building indexes' } });
      await runner.stop();
      await untilWaitingForLock(database, 0);
    });
    const next = await startRunner(postgres, log, { database: stopped.database });
    await expectComplete(next);
    expect(next.seen.applied).toBe(0);
  });

  it('starts again if unlogged tables were emptied, as a PostgreSQL crash does', async () => {
    const runner = await duringLoad(async (_runner, database) => {
      const text = `select oid::regclass::text as name from pg_class where relpersistence = 'u' and relkind = 'r'`;
      for (const { name } of await database.query<{ name: string }>({ text })) await database.query({ text: `truncate ${name}` });
    });
    await expectComplete(runner);
    expect(runner.seen).toEqual({ applied: 0, warnings: [expect.stringContaining('PostgreSQL crashed')] });
  });

  it('yields to a replay that starts meanwhile', async () => {
    let replaying: Promise<unknown> | undefined;
    const runner = await duringLoad(async (_runner, database) => {
      replaying = replay({ projections: [networkProjection], log, database, clock, logger });
      const text = `select from pg_stat_activity where datname = current_database() and wait_event = 'transactionid'`;
      await expect.poll(() => database.query({ text }), { timeout: 30_000 }).toHaveLength(1);
    });
    expect(await replaying).toMatchObject({ projections: [{ swapped: true }] });
    expect(await runner.finish()).toEqual(expected.rows);
  });

  it.each([
    ['an error', 'select 1 / 0', 1],
    ['repeated outages', 'select pg_terminate_backend(pg_backend_pid())', limits.initialLoadAttemptsMax],
  ])('falls back to ordinary batches after %s', async (_name, sql, attempts) => {
    const runner = await startRunner(postgres, log, { projection: withStatement(sql) });
    await expectComplete(runner);
    expect(runner.seen.warnings).toHaveLength(attempts);
    expect(runner.seen.warnings.at(-1)).toContain('cannot use the bulk loader');
  });
});
