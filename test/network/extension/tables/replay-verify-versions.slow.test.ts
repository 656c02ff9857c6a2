import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { dropExtensionTables, findExtensionSchemas } from '../../../../src/network/extension/tables/schemas.ts';
import { createVersionSweep } from '../../../../src/network/extension/tables/unused-versions.ts';
import { networkProjection } from '../../../../src/network/tables.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { replay, rollback } from '../../../../src/projections/replay/replay.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { createHistory, createTables, job, running, runs } from './fixture.ts';

const postgres = usePostgres();

async function start(tables = running) {
  const history = createHistory();
  const { log } = history;
  const database = await postgres.createDatabase();
  const { projection, meters } = await createTables(database, log, tables);
  const projections = [networkProjection, projection];
  const { reach, running: runners } = await postgres.project(log, projections, database);
  for (const user of [1, 2]) await history.register(user);
  for (const user of [1, 2]) await history.run(user, user, user);
  await history.run(1, 3, 0.5);
  await history.give(1, 1, 1, 1);
  await reach(await history.act(2, { type: 'AccountDeleted' }));
  const options = { projections, log, database, clock: systemClock, logger: silentLogger };
  return {
    ...history,
    database,
    projection,
    meters,
    reach,
    runners,
    options,
    rebuild: async (more = {}) =>
      (await replay({ ...options, ...more })).projections.map(({ outcome, swapped }) => `${outcome} ${swapped}`),
    verify: (checked = projections) => verifySystem({ log, database }, { sample: { users: 2, seed: 1 }, projections: checked }, job),
  };
}

test('a replay and a rollback swap the tables while a query is running, and updates continue', async () => {
  const { rebuild, options, database, projection, reach, run, meters, verify } = await start();
  await database.transaction({}, async (db) => {
    await db.query({ text: `set local idle_in_transaction_session_timeout = 0; table ${projection.schema}.runs` });
    expect(await rebuild()).toEqual(['equal true', 'equal true']);
  });
  await reach(await run(1, 4, 4));
  expect(await meters('runs')).toEqual([1, 4]);
  expect(await rollback(options)).toEqual({ projections: ['network', 'extension'] });
  await reach(await run(1, 5, 5));
  expect(await meters('runs')).toEqual([1, 4, 5]);
  expect(await verify()).toMatchObject({ sound: true, looked: { 'read models': { _all_runs: 3 } } });
  expect(await verify([networkProjection])).toMatchObject({ sound: true, uncheckedSchemas: [projection.schema] });
});

test('an impure map is detected, and prevents neither the swap nor the rollback of the core tables', async () => {
  let calls = 0;
  const { rebuild, verify, options, meters } = await start({ runs: { ...runs, map: () => ({ meters: ++calls }) } });
  const before = await meters('runs');
  expect((await verify()).faults.flatMap(({ examples }) => examples)).toEqual(
    Array(2).fill(expect.stringMatching(/_all_runs .* differs from the log in meters/)),
  );
  expect(await rebuild()).toEqual(['equal true', 'different false']);
  expect(await meters('runs')).toEqual(before);
  expect(await rollback(options)).toEqual({ projections: ['network'] });
  expect(await rebuild({ force: true })).toEqual(['equal true', 'different true']);
});

test('changed columns get new tables without a new version, and a single node drops the old ones', async () => {
  const { database, log, options, rebuild, runners } = await start();
  await rebuild();
  await runners[1]!.stop();
  const { projection, apply, sql } = await createTables(database, log, { runs: { ...runs, columns: { meters: 'double precision' } } });
  await apply();
  expect(await sql('select sum(meters) from runs')).toEqual([{ sum: 1.5 }]);
  await createVersionSweep(projection.schema, false, options)();
  const schemas = { text: `select nspname from pg_namespace where nspname like 'ext%'` };
  expect(await database.query(schemas)).toEqual([{ nspname: projection.schema }]);
  expect(await dropExtensionTables(database)).toBe(1);
  expect(await database.query(schemas)).toEqual([]);
});

test('a cluster keeps the tables of another version until no node has updated them for a while', async () => {
  const { database, log, options, runners } = await start();
  const { projection } = await createTables(database, log, running, 2);
  const clock = createManualClock();
  const sweep = createVersionSweep(projection.schema, true, { ...options, clock });
  async function versionsAfter(ms: number) {
    await clock.advance(ms);
    await sweep();
    return (await findExtensionSchemas(database)).map(({ version }) => version);
  }
  await sweep();
  expect(await versionsAfter(2 * limits.extensionUnusedTablesMs)).toEqual([1, 2]);
  await runners[1]!.stop();
  expect(await versionsAfter(limits.extensionUnusedTablesMs - 1)).toEqual([1, 2]);
  expect(await versionsAfter(1)).toEqual([2]);
});
