import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { openTables } from '../../../../src/network/extension/tables/reader.ts';
import { networkProjection } from '../../../../src/network/tables.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { openDatabase } from '../../../../src/projections/postgres/pg-database.ts';
import { createCaughtUp } from '../../../../src/projections/runner/caught-up.ts';
import { createPositions } from '../../../../src/projections/runner/checkpoints.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { postIdOf } from '../../../integration/projections/writer.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { eventually } from '../../../support/wait-for.ts';
import { createHistory, createTables, running } from './fixture.ts';

const postgres = usePostgres();

async function start(poolSize: number) {
  const history = createHistory();
  const { database: admin, target } = await postgres.createDatabaseAt();
  const database = await openDatabase(target, { logger: silentLogger, poolSize });
  postgres.cleanUp(() => database.close());
  const { extension, projection, apply } = await createTables(admin, history.log, running);
  const position = await history.run(1, 1, 5_000);
  await apply();
  const caughtUp = createCaughtUp({ readModel: createPositions(database, history.log.id, [projection]), clock: systemClock });
  const clock = createManualClock();
  return {
    ...history,
    ...openTables(extension, { database, log: history.log, caughtUp, clock })!,
    admin,
    database,
    projection,
    position,
    clock,
  };
}

test('accepts parameters, common table expressions, and a trailing semicolon or comment', async () => {
  const { sql } = await start(1);
  for (const end of [';\n', ' -- comment'])
    expect(
      await sql(`with own as (select meters from runs where id = any($1) and created_at < $2) table own${end}`, [
        [postIdOf(1)],
        new Date(),
      ]),
    ).toEqual([{ meters: 5_000 }]);
});

test('rejects writes, several statements and too many rows, and leaves the connection unchanged', async () => {
  const { sql, database } = await start(1);
  const session = { text: `select pg_backend_pid(), array(select setting from pg_settings order by name)` };
  const before = await database.query(session);
  for (const [text, message] of [
    ['delete from runs', 'a single SELECT statement'],
    ['with gone as (delete from runs returning id) table gone', 'data-modifying'],
    ['select * from _posts for update', 'read-only'],
    ['select 1; select 2', 'a single SELECT statement'],
    ['select 1) one; select * from (select 2', 'multiple commands'],
    ['select * from users', 'relation "users" does not exist'],
    ['select $1::int', 'supplies 0 parameters'],
    ['select generate_series(1, 1000000000)', 'more than 10000 rows'],
    ['select pg_sleep(60)', 'statement timeout'],
  ] as const)
    await expect(sql(text, []), text).rejects.toMatchObject({ name: 'QueryFailed', message: expect.stringContaining(message) });
  await sql(`select set_config('work_mem', '77MB', false)`, []);
  expect(await database.query(session)).toEqual(before);
  expect(await sql('select generate_series(1, $1::int)', [limits.extensionQueryRowsMax])).toHaveLength(limits.extensionQueryRowsMax);
});

test('slow queries leave connections for the core, and those that have waited too long are not started', async () => {
  const { sql, admin, database, clock } = await start(3);
  const { outcomes } = await admin.transaction({}, async (db) => {
    await db.query({ text: 'select pg_advisory_xact_lock(1)' });
    const blocked = Promise.allSettled(Array.from({ length: 20 }, () => sql('select pg_advisory_xact_lock(1)', [])));
    await eventually(
      async () => (await database.query({ text: 'select from pg_locks where not granted' })).length > 0,
      'a query is blocked',
    );
    await clock.advance(limits.extensionQueryTimeoutMs + 1);
    return { outcomes: blocked };
  });
  expect((await outcomes).slice(1)).toMatchObject(Array(19).fill({ reason: { extensions: { code: 'OVERLOADED' } } }));
  expect(await sql('table runs', [])).toHaveLength(1);
});

test('the tables are readable only while they keep up with the core tables', async () => {
  const { waitFor, sql, admin, log, projection, position, remove, clock } = await start(3);
  const core = await postgres.project(log, [networkProjection], admin);
  await waitFor(position);

  const deleted = await remove(1, 1);
  await core.reach(deleted);
  await clock.advance(1_000);
  await expect(waitFor(undefined)).rejects.toThrow('not being updated');

  const extension = await admin.transaction({}, async (db) => {
    await db.query({ text: `lock table ${projection.schema}._posts` });
    const blocked = await postgres.project(log, [projection], admin);
    await expect(waitFor(undefined)).rejects.toThrow('still being built');
    return blocked;
  });
  await extension.reach(deleted);
  await waitFor(deleted);
  expect(await sql('table runs', [])).toEqual([]);
});
