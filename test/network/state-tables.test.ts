import { open } from 'node:fs/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { loadSavedSessions, saveSessions, savedSessionsName } from '../../src/operations/backup/saved-sessions.ts';
import { openDataDirectory } from '../../src/platform/disk/data-directory.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { bookkeepingTables, stateTables } from '../../src/network/state-tables.ts';
import { projections, stateTableSql } from '../../src/network/tables.ts';
import { migrateSchema } from '../../src/projections/migrate-schema.ts';
import type { Database } from '../../src/projections/postgres/database.ts';
import { startTestPostgres, type TestPostgres } from '../support/postgres.ts';
import { tempDir } from '../support/temp-dir.ts';
import { layOutTables } from '../../src/network/extension/tables/layout.ts';
import { applyRetention } from '../../src/network/retention.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { createMetrics } from '../../src/platform/metrics.ts';
import { inSchema } from '../../src/projections/tables/table-sql.ts';
import { shadowTablesSql } from '../../src/projections/replay/shadow.ts';

let postgres: TestPostgres;
let database: Database;
const sql = <Row extends object>(text: string) => database.query<Row>({ text });
const declared = stateTables.map(({ name }) => name);

beforeAll(async () => {
  postgres = await startTestPostgres();
  ({ database } = await postgres.createDatabase());
  await migrateSchema(database, stateTableSql);
});
afterAll(() => postgres.stop());

test('every table outside the read models is declared in src/network/state-tables.ts', async () => {
  const found = await sql<{ name: string }>(`select schemaname || '.' || relname as name from pg_stat_user_tables`);
  expect(found.map(({ name }) => name).toSorted()).toEqual([...declared, ...bookkeepingTables].toSorted());
});

test('a table is restored after the tables that it references, and never without them', async () => {
  const references = await sql<{ child: string; parent: string }>(
    `select (pg_identify_object('pg_class'::regclass, conrelid, 0)).identity as child,
      (pg_identify_object('pg_class'::regclass, confrelid, 0)).identity as parent from pg_constraint where contype = 'f'`,
  );
  const wrong = references.filter((names) => {
    const [childIndex, parentIndex] = [declared.indexOf(names.child), declared.indexOf(names.parent)];
    const [child, parent] = [stateTables[childIndex]!, stateTables[parentIndex]!];
    return (
      childIndex < parentIndex ||
      (parent.onAccountDeletion !== 'keep' && child.parent?.table !== parent.name) ||
      (child.backup !== 'none' && parent.backup !== 'all') ||
      (parent.dependsOnPositions && !child.dependsOnPositions)
    );
  });
  expect(references).not.toEqual([]);
  expect(wrong).toEqual([]);
});

test('the cleanup policies name columns of the right type', async () => {
  for (const { name, onAccountDeletion, expiry } of stateTables) {
    const conditions = ['false'];
    if (typeof onAccountDeletion === 'object') conditions.push(`${onAccountDeletion.deleteBy} = gen_random_uuid()`);
    if (typeof expiry === 'object') conditions.push('timestamp' in expiry ? `${expiry.timestamp} = now()` : `${expiry.epochMs} = 0`);
    expect(await sql(`select from ${name} where ${conditions.join(' and ')}`)).toEqual([]);
  }
});

/** Saves the tables, runs the statement, and restores them. */
async function restoreAfter(statement: string): Promise<void> {
  const directory = await openDataDirectory(await tempDir('state'));
  onTestFinished(() => directory.release());
  const file = await open(directory.inside(savedSessionsName), 'wx');
  await saveSessions(database, file).finally(() => file.close());
  await sql(statement);
  await loadSavedSessions(directory, database, silentLogger);
}

test('a restore fills columns that were added since the backup with their defaults', async () => {
  await sql('insert into starling.read_marks select gen_random_uuid(), n from generate_series(1, 5001) n');
  await restoreAfter('truncate starling.read_marks; alter table starling.read_marks add column added integer not null default 7');
  expect(await sql('select added, count(*)::int from starling.read_marks group by added')).toEqual([{ added: 7, count: 5001 }]);
});

test('a restore keeps a JSON null, such as a cleared default language, and Unicode line separators', async () => {
  await sql(`insert into starling.app_notes values (gen_random_uuid(), 'posting', 'a\u2028b', 'null')`);
  await restoreAfter('truncate starling.app_notes');
  expect(await sql('select name, value::text from starling.app_notes')).toEqual([{ name: 'a\u2028b', value: 'null' }]);
});

test('every table has a replica identity, also while a read model is being rebuilt', async () => {
  const extension = layOutTables({ runs: { from: 'posts', columns: { meters: 'integer' } } } as never);
  const all = [...projections, { ...projections[0], tables: extension }];
  const statements = all.flatMap((projection, index) => [
    `create schema rebuilt_${index}`,
    ...shadowTablesSql(projection).map((text) => inSchema(text, `rebuilt_${index}`)),
  ]);
  onTestFinished(async () => void (await sql(`drop schema ${all.map((_, index) => `rebuilt_${index}`).join()} cascade`)));
  await sql(statements.join(';'));
  expect(
    await sql(`select relid::regclass from pg_stat_user_tables join pg_class on oid = relid
      where relreplident <> 'f' and not exists (select from pg_index where indrelid = relid and indisprimary)`),
  ).toEqual([]);
});

const retain = () => applyRetention({ database, clock: systemClock, logger: silentLogger, metrics: createMetrics() });

test('retention continues after a table that fails, and then reports the error', async () => {
  await sql(`insert into starling.sweeper_rests values (now()); alter table starling.case_looks rename to hidden`);
  onTestFinished(async () => void (await sql('alter table starling.hidden rename to case_looks')));
  await expect(retain()).rejects.toThrow('case_looks');
  expect(await sql('select from starling.sweeper_rests where until <= now()')).toEqual([]);
});

test('every lease and retry time is declared as a timer', async () => {
  const found = await sql<{ name: string; column: string }>(`select table_schema || '.' || table_name as name, column_name as column
    from information_schema.columns where data_type = 'timestamp with time zone' and column_name ~ '^(due|retry)_at$|_until$|^lease'`);
  expect(found.filter(({ name, column }) => !stateTables.find((table) => table.name === name)?.timers?.[column])).toEqual([]);
});

test('retention ends the waits and restarts the lifetimes that a wrong clock wrote, and no others', async () => {
  await sql(`truncate starling.sweeper_rests; insert into starling.sweeper_rests values (now() + interval '1 year');
    insert into starling.federation_peers (host, due_at) values ('ahead', now() + interval '1 year'), ('down', now() + interval '24 hours')`);
  await retain();
  const days = (column: string) => `round(extract(epoch from ${column} - now()) / 86400)::int as days`;
  expect(await sql(`select ${days('until')} from starling.sweeper_rests`)).toEqual([{ days: 7 }]);
  expect(await sql(`select ${days('due_at')} from starling.federation_peers order by host`)).toEqual([{ days: 0 }, { days: 1 }]);
});
