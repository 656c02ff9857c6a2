import { afterAll, beforeAll, expect, test } from 'vitest';
import { stateTables } from '../../../../src/network/state-tables.ts';
import { stateTableSql } from '../../../../src/network/tables.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { migrateSchema } from '../../../../src/projections/migrate-schema.ts';
import { withoutTimeouts } from '../../../../src/projections/postgres/database.ts';
import { dropUnfinishedRewrite, rewriteOnline } from '../../../../src/projections/postgres/scrub/rewrite-online.ts';
import type { ScrubPorts } from '../../../../src/projections/postgres/scrub/waiting.ts';
import { startTestPostgres, type TestPostgres } from '../../../support/postgres.ts';

let postgres: TestPostgres;
let ports: ScrubPorts;
const sql = <Row extends object>(text: string) => ports.database.query<Row>({ text });
const table = 'trackers.messages';
const insertMessages = (count: number): string => `insert into ${table} (tracker, message_id, author_id, author_name, text, created_at)
  select gen_random_uuid(), n, n, '', '', now() from generate_series(1, ${count}) n`;

const describeSchema = () =>
  sql(`select indexdef from pg_indexes
    union all select concat_ws(' ', conrelid::regclass, conname, pg_get_constraintdef(oid)) from pg_constraint
    union all select concat_ws(' ', table_schema, table_name, column_name, udt_name, collation_name, column_default, is_nullable, is_identity)
      from information_schema.columns
    union all select concat_ws(' ', oid::regclass, relowner) from pg_class where relkind in ('r', 'S')
    union all select tgname from pg_trigger where not tgisinternal
    union all select nspname from pg_namespace order by 1`);

beforeAll(async () => {
  postgres = await startTestPostgres({ own: true });
  ports = {
    database: withoutTimeouts(postgres.database),
    clock: systemClock,
    signal: new AbortController().signal,
    pauseIfDue: () => undefined,
  };
  await migrateSchema(ports.database, stateTableSql);
  await sql(`${insertMessages(10_000)};
    insert into starling.sessions select sha256(n::text::bytea), gen_random_uuid(), 0, 0 from generate_series(1, 2500) n;
    insert into starling.push_subscriptions select token_hash, '{}' from starling.sessions;
    insert into starling.app_notes select gen_random_uuid(), 'kind', n, '1' from generate_series(1, 2500) n`);
});
afterAll(() => postgres.stop());

test('every state table that erasure rewrites keeps its definition and its dependent rows', async () => {
  const before = await describeSchema();
  for (const { name, onErasure } of stateTables)
    if (onErasure === 'rewrite' || 'rewriteAfter' in onErasure) expect(await rewriteOnline(ports, name), name).toBe(true);
  expect(await describeSchema()).toEqual(before);
  expect(await sql('select from starling.push_subscriptions')).toHaveLength(2500);
});

test('concurrent prepared statements neither fail nor lose a write', async () => {
  const readTotals = async () =>
    (await sql<{ rows: number; edits: number }>(`select count(*)::int as rows, sum(length(text))::int as edits from ${table}`))[0]!;
  const expected = await readTotals();
  const finished = new AbortController();
  async function repeat(name: string, text: string, count: (rows: number) => void): Promise<void> {
    for (let step = 0; !finished.signal.aborted; step++)
      count((await postgres.database.query({ name, text: `${text} returning $1::int`, values: [(step * 1_237) % 5_000] })).length);
  }
  const rewriteTwice = async () => (await rewriteOnline(ports, table)) && rewriteOnline(ports, table);
  const [isRewritten] = await Promise.all([
    rewriteTwice().finally(() => finished.abort()),
    repeat('insert', insertMessages(1), (rows) => (expected.rows += rows)),
    repeat('update', `update ${table} set text = text || 'x' where number = 2 * $1`, (rows) => (expected.edits += rows)),
    repeat('delete', `delete from ${table} where number = 2 * $1 + 1`, (rows) => (expected.rows -= rows)),
  ]);
  expect(isRewritten).toBe(true);
  expect(await readTotals()).toEqual(expected);
  await sql(insertMessages(10));
});

test.for([
  ['lacks a row', 'delete from starling_rewrite.messages where number = 2'],
  ['lacks a new index', `create index if not exists added on ${table} (created_at)`],
] as const)('does not swap in a copy that %s', async ([, statement]) => {
  await expect(rewriteOnline({ ...ports, pauseIfDue: async () => void (await sql(statement)) }, table)).rejects.toThrow('was not replaced');
  expect(await sql(`select from ${table} where number = 2 and to_regnamespace('starling_rewrite') is null`)).toHaveLength(1);
});

test('an abandoned rewrite leaves a writable table, and the next run removes the copy', async () => {
  const before = await describeSchema();
  await new Promise<void>((onPause) => void rewriteOnline({ ...ports, pauseIfDue: () => new Promise(() => onPause()) }, table));
  await sql(`alter table ${table} add later text; ${insertMessages(1)}; alter table ${table} drop later`);
  await dropUnfinishedRewrite(ports);
  expect(await describeSchema()).toEqual(before);
});

test.for([
  [`grant select on ${table} to public`, `revoke select on ${table} from public`],
  [`create view report as select text from ${table}`, 'drop view report'],
  ['create publication everything for all tables', 'drop publication everything'],
] as const)('leaves a table alone after "%s"', async ([customize, undo]) => {
  await sql(customize);
  expect(await rewriteOnline(ports, table).finally(() => sql(undo))).toBe(false);
});
