import pg from 'pg';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { silentLogger } from '../../../src/platform/logger.ts';
import { migrateSchema } from '../../../src/projections/migrate-schema.ts';
import { assertVersionAllowed, excludeOlderVersions } from '../../../src/projections/oldest-version.ts';
import { runAll, type Queryable } from '../../../src/projections/postgres/database.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import { startCuttableProxy } from '../../support/cuttable-proxy.ts';
import { eventually } from '../../support/wait-for.ts';
import { usePostgres } from '../../integration/projections/setup.ts';

const postgres = usePostgres();

describe('the database', () => {
  it('commits a transaction that resolves, and rolls back one that throws', async () => {
    const database = await postgres.createDatabase();
    await database.query({ text: 'create table x (n int unique)' });
    await database.transaction({}, (session) => session.query({ text: 'insert into x values (1)' }));
    const failing = database.transaction({}, async (session) => {
      await session.query({ text: 'insert into x values (2)' });
      throw new Error('no');
    });
    await expect(failing).rejects.toThrow('no');
    await expect(database.query({ text: 'insert into x values (1)' })).rejects.toMatchObject({ code: '23505' });
    expect(await database.query({ text: 'select n from x' })).toEqual([{ n: 1 }]);
    await expect(
      database.transaction({ readOnly: true }, (session) => session.query({ text: 'insert into x values (3)' })),
      // A former primary returns the same error after a failover, so it is treated as transient.
    ).rejects.toMatchObject({ code: 'DATABASE_UNAVAILABLE', message: expect.stringContaining('25006') });
  });

  it('defers statements until a query or the commit, and rolls all back on the first failure', async () => {
    const database = await postgres.createDatabase();
    await database.query({ text: 'create table x (n int unique)' });
    const add = (n: number, name = 'add') => ({ name, text: 'insert into x values ($1)', values: [String(n)] });
    const deferring = <T>(work: (session: Queryable) => Promise<T>) => database.transaction({ deferring: true }, work);
    const failing = [add(1), add(1), add(2, 'never prepared')];
    await expect(deferring((session) => runAll(session, failing))).rejects.toMatchObject({ code: '23505' });
    const hidingFailure = async (session: Queryable) => {
      await runAll(session, failing);
      await session.query({ text: 'select 1' }).catch(() => undefined);
    };
    await expect(deferring(hidingFailure)).rejects.toMatchObject({ code: '23505' });
    const seen = await deferring(async (session) => {
      await runAll(session, [add(3, 'never prepared'), { text: 'update x set n = 2 * n returning n' }, add(3)]);
      const rows = await session.query({ text: 'select n from x order by n' });
      await runAll(session, [add(7)]);
      return rows;
    });
    expect(seen).toEqual([{ n: 3 }, { n: 6 }]);
    await database.query(add(8, 'never prepared'));
    expect(await database.query({ text: 'select sum(n)::int as sum from x' })).toEqual([{ sum: 24 }]);
  });

  it('executes no deferred statement if BEGIN fails', async () => {
    const database = await postgres.createDatabase();
    await database.query({ text: 'create table x (n int)' });
    const failing = database.transaction({ deferring: true, isolation: 'of no kind' as never }, (session) =>
      runAll(session, [{ text: 'insert into x values (1)' }]),
    );
    await expect(failing).rejects.toMatchObject({ code: '42601' });
    expect(await database.query({ text: 'select from x' })).toEqual([]);
  });

  it('sends deferred statements in one round trip, unless they exceed the socket buffer', async () => {
    const database = await postgres.createDatabase();
    await database.query({ text: 'create table x (text text)' });
    const querySpy = vi.spyOn(pg.Client.prototype, 'query');
    onTestFinished(() => querySpy.mockRestore());
    const roundTripsFor = async (...lengths: number[]) => {
      querySpy.mockClear();
      const statements = lengths.map((length) => ({ text: 'insert into x values ($1)', values: ['x'.repeat(length)] }));
      await database.transaction({ deferring: true }, (session) => runAll(session, statements));
      return querySpy.mock.calls.length;
    };
    expect([await roundTripsFor(10, 1_000, 10), await roundTripsFor(40_000, 40_000, 10)]).toEqual([1, 2]);
    expect(await database.query({ text: 'select sum(length(text))::int as sum from x' })).toEqual([{ sum: 81_030 }]);
  });

  it('throws DatabaseUnavailable when the server closes the connection, and then recovers', async () => {
    const database = await postgres.createDatabase();
    const broken = database.transaction({}, async (session) => {
      const [found] = await session.query<{ pid: number }>({ text: 'select pg_backend_pid() as pid' });
      await database.query({ text: 'select pg_terminate_backend($1)', values: [found!.pid] });
      await session.query({ text: 'select pg_sleep(10)' });
    });
    await expect(broken).rejects.toMatchObject({ code: 'DATABASE_UNAVAILABLE', cause: expect.anything() });
    expect(await database.query({ text: 'select 1 as one' })).toEqual([{ one: 1 }]);
  });

  it('throws DatabaseUnavailable when no server is listening', async () => {
    const options = { logger: silentLogger };
    await expect(openDatabase({ host: '/nowhere', user: 'starling', database: 'postgres' }, options)).rejects.toMatchObject({
      code: 'DATABASE_UNAVAILABLE',
    });
    await expect(openDatabase({ url: 'postgres://127.0.0.1:1/x' }, options)).rejects.toMatchObject({ code: 'DATABASE_UNAVAILABLE' });
  });

  it.each([false, true])('recovers quickly after its connections go silent (deferring: %s)', async (deferring) => {
    const { target } = await postgres.createDatabaseAt();
    const proxy = await startCuttableProxy({ path: `${target.host}/.s.PGSQL.5432` });
    const url = `postgres://${target.user}@127.0.0.1:${proxy.port}/${target.database}`;
    const database = await openDatabase({ url }, { logger: silentLogger, responseTimeoutMs: 3_000 });
    postgres.cleanUp(async () => {
      await proxy.close();
      await database.close();
    });
    const ping = () => database.query({ text: 'select 1 as one' });
    await Promise.all(Array.from({ length: 8 }, () => database.query({ text: 'select pg_sleep(0.2)' })));
    proxy.abandon();
    const silent = { code: 'DATABASE_UNAVAILABLE' };
    await expect(ping()).rejects.toMatchObject(silent);
    expect(await ping(), 'the other idle connections are not tried in turn').toEqual([{ one: 1 }]);
    const cutInside = database.transaction({ deferring }, async (session) => {
      proxy.abandon();
      await runAll(session, [{ text: 'select 1' }, { text: 'select 2' }]);
    });
    await expect(cutInside).rejects.toMatchObject(silent);
    expect(await ping()).toEqual([{ one: 1 }]);
    // Unlimited transactions are exempt from the response timeout.
    if (!deferring) await database.transaction({ noTimeout: true }, (session) => session.query({ text: 'select pg_sleep(3.5)' }));
  });

  it('notifies a listener when its connection goes silent', async () => {
    const { target } = await postgres.createDatabaseAt();
    const proxy = await startCuttableProxy({ path: `${target.host}/.s.PGSQL.5432` });
    const url = `postgres://${target.user}@127.0.0.1:${proxy.port}/${target.database}`;
    const database = await openDatabase({ url }, { logger: silentLogger, responseTimeoutMs: 1_000 });
    postgres.cleanUp(async () => {
      await proxy.close();
      await database.close();
    });
    const lost: unknown[] = [];
    const listen = () =>
      database.listen(
        'x',
        () => undefined,
        (cause) => lost.push(cause),
      );
    await listen();
    proxy.abandon();
    await eventually(() => lost.length === 1, 'the loss is reported', 20_000);
    expect(lost[0]).toMatchObject({ code: 'DATABASE_UNAVAILABLE' });
    await (
      await listen()
    )();
  });

  it('does not mistake an invalid statement for an outage', async () => {
    const database = await postgres.createDatabase();
    await expect(database.query({ text: 'select $1::int + $2::int', values: [1] })).rejects.toMatchObject({ code: '08P01' });
  });

  it('ignores PG* variables when connecting to the embedded server', async () => {
    const { target } = await postgres.createDatabaseAt();
    const others = {
      PGHOST: 'nowhere.invalid',
      PGPORT: '1',
      PGSSLMODE: 'require',
      PGSSLNEGOTIATION: 'direct',
      PGOPTIONS: '-c nonsense=1',
      PGUSER: 'nobody',
      PGDATABASE: 'nothing',
      PGPASSFILE: '/nowhere',
      PGSERVICE: 'nothing',
    };
    Object.assign(process.env, others);
    try {
      const database = await openDatabase(target, { logger: silentLogger });
      postgres.cleanUp(() => database.close());
      expect(await database.query({ text: 'select current_user as user' })).toEqual([{ user: target.user }]);
      await (
        await database.listen(
          'x',
          () => undefined,
          () => undefined,
        )
      )();
    } finally {
      for (const name of Object.keys(others)) Reflect.deleteProperty(process.env, name);
    }
  });

  it('treats transaction_timeout as transient, and exempts unlimited transactions from it', async (context) => {
    const { database: first, target } = await postgres.createDatabaseAt();
    const known = await first.query({ text: `select from pg_settings where name = 'transaction_timeout'` });
    context.skip(known.length === 0, 'PostgreSQL before 17 has no such limit');
    await first.query({ text: `alter database ${target.database} set transaction_timeout = '1s'` });
    const database = await openDatabase(target, { logger: silentLogger });
    postgres.cleanUp(() => database.close());
    const sleep = (unlimited: boolean) =>
      database.transaction({ noTimeout: unlimited }, (session) => session.query({ text: 'select pg_sleep(1.5)' }));
    await expect(sleep(false)).rejects.toMatchObject({ code: 'DATABASE_UNAVAILABLE' });
    await sleep(true);
  });

  it('delivers notifications, and reports a lost LISTEN connection', async () => {
    const database = await postgres.createDatabase();
    const received: string[] = [];
    const lost: unknown[] = [];
    const stop = await database.listen(
      'a channel',
      (payload) => received.push(payload),
      (cause) => lost.push(cause),
    );
    await database.query({ text: `select pg_notify('a channel', 'hello')` });
    await eventually(() => received.length === 1, 'the notification has arrived');
    expect(received).toEqual(['hello']);
    await stop();
    expect(lost).toEqual([]);
    await database.listen(
      'a channel',
      () => undefined,
      (cause) => lost.push(cause),
    );
    await database.query({
      text: `select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'starling listener' and datname = current_database()`,
    });
    await eventually(() => lost.length === 1, 'the loss is reported');
    expect(lost[0]).toMatchObject({ code: 'DATABASE_UNAVAILABLE' });
  });

  it('applies concurrent migrations once, and rejects changed or newer ones', async () => {
    const database = await postgres.createDatabase();
    await Promise.all([migrateSchema(database), migrateSchema(database), migrateSchema(database)]);
    const done = await database.query<{ name: string }>({ text: 'select name from starling.migrations' });
    expect(done.map(({ name }) => name)).toEqual(['001-starling.sql', '002-leases.sql']);
    await database.query({ text: `update starling.migrations set checksum = 'x'` });
    await expect(migrateSchema(database)).rejects.toThrow('differs from the one that was applied to this database');
    await database.query({ text: `insert into starling.migrations values (999, '999-later.sql', 'x')` });
    await expect(migrateSchema(database)).rejects.toThrow('written by a newer Starling (migration 999, but this version supports up to 2)');
  });

  it('refuses only the versions that are older than the last finished upgrade', async () => {
    const database = await postgres.createDatabase();
    await migrateSchema(database);
    for (const version of [9, 10, 10]) await excludeOlderVersions(database, version);
    await migrateSchema(database);
    await expect(assertVersionAllowed(database, 9)).rejects.toThrow(
      'upgraded to a newer Starling (read models 10, but this version has 9)',
    );
    for (const version of [10, 11]) await assertVersionAllowed(database, version);
  });
});
