import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { findTableProblems } from '../../../../src/network/extension/module/validate-tables.ts';
import { readExtensionTables } from '../../../../src/node/findings/extension-tables.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { postIdOf } from '../../../integration/projections/writer.ts';
import { createHistory, createTables, runs } from './fixture.ts';
import { randomBytes } from 'node:crypto';
import type { PostTable } from '../../../../bin/extension.d.ts';

const postgres = usePostgres();

// Several of these names are reserved words.
const columns = {
  order: 'integer',
  big: 'bigint',
  real: 'double precision',
  all: 'boolean',
  at: 'timestamptz',
  user: 'uuid',
  json: 'jsonb',
  schema: 'text',
  note: 'text',
} as const;

/** Maps one post with each function, in a single batch. */
async function mapWith(maps: readonly (() => unknown)[]) {
  const [history, database] = [createHistory(), await postgres.createDatabase()];
  const logged: object[] = [];
  const map = (({ data }) => maps[data!['meters']]!()) as PostTable['map'];
  const table: PostTable = { from: 'posts', columns, indexes: [['schema', 'order']], map };
  const tables = await createTables(database, history.log, { group: table }, 1, {
    ...silentLogger,
    warn: (fields) => void logged.push(fields),
  });
  for (const index of maps.keys()) await history.run(1, index, index);
  await tables.apply();
  const readSkipped = async () => (await readExtensionTables(database, history.log))[0]!.extension.skipped;
  return { ...history, ...tables, logged, readSkipped };
}

test('stores the extreme values of every type', async () => {
  const incompressible = randomBytes(limits.extensionIndexedBytesMax).toString('base64').slice(0, limits.extensionIndexedBytesMax);
  const first = {
    order: -(2 ** 31),
    real: 5e-324,
    all: false,
    user: postIdOf(1),
    json: { a: [1e308, null, '💩'] },
    schema: incompressible,
  };
  const second = { at: new Date('9999-12-31T23:59:59.999Z'), real: Number.MAX_VALUE, json: 'text', note: `schema.'"\\` };
  const { sql } = await mapWith([() => ({ ...first, big: 2n ** 63n - 1n, at: '2026-01-01T02:00+02:00' }), () => second]);
  expect(await sql('select * from "group" order by id')).toMatchObject([
    { ...first, big: '9223372036854775807', at: new Date('2026-01-01T00:00Z'), note: null },
    second,
  ]);
});

test('skips each invalid row with its reason, and stores the rest of the batch', async () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const cases: [map: () => unknown, reason: string][] = [
    [() => JSON.parse('{'), 'map threw'],
    [async () => ({}), 'must be synchronous'],
    [async () => JSON.parse('{'), 'must be synchronous'],
    [() => ({ note: Promise.reject(new Error('late')) }), 'must be synchronous'],
    [() => [{}], 'plain object or null'],
    [() => false, 'plain object or null'],
    [() => ({ order: 5000.5 }), '"order" must be a 32-bit integer'],
    [() => ({ order: 2 ** 31 }), '32-bit'],
    [() => ({ order: '5' }), '32-bit'],
    [() => ({ big: 2n ** 63n }), '64-bit'],
    [() => ({ real: Number.NaN }), 'finite'],
    [() => ({ all: 1 }), 'true or false'],
    [() => ({ at: new Date(Number.NaN) }), 'ISO 8601'],
    [() => ({ at: new Date(8e15) }), 'ISO 8601'],
    [() => ({ at: '2026-01-01T00:00' }), 'with an offset'],
    [() => ({ user: 'ada' }), 'a UUID'],
    [() => ({ note: 'a\0' }), 'NUL'],
    [() => ({ note: '💩'.slice(0, 1) }), 'surrogates'],
    [() => ({ json: { 'a\0': 1 } }), 'NUL'],
    [() => ({ json: cycle }), 'levels deep'],
    [() => ({ json: [1n] }), 'a JSON value'],
    [() => ({ oder: 1 }), 'undeclared column: oder'],
    [() => ({ user_id: postIdOf(1) }), 'undeclared column: user_id'],
    [() => ({ '\0': 1 }), 'undeclared column'],
    [() => ({ schema: randomBytes(3_000).toString('hex') }), 'the index on schema, order'],
    [() => ({ note: 'x'.repeat(limits.extensionRowBytesMax) }), 'a row must be at most'],
  ];
  const { sql } = await mapWith([...cases.map(([map]) => map), () => ({ note: 'valid' })]);
  expect(await sql('select reason from _skipped order by id')).toEqual(
    cases.map(([, reason]) => ({ reason: expect.stringContaining(reason) })),
  );
  expect(await sql('select note from "group"')).toEqual([{ note: 'valid' }]);
});

test('logs a sample of the skipped rows, and counts them until their source is corrected or deleted', async () => {
  const { logged, readSkipped, edit, remove, apply } = await mapWith([() => ({}), ...Array(12).fill(() => JSON.parse('{'))]);
  expect(logged).toMatchObject([
    { table: 'group', id: postIdOf(1), count: 1, error: expect.stringContaining('SyntaxError') },
    { count: 10 },
  ]);
  expect(await readSkipped()).toEqual([{ table: 'group', reason: 'map threw an error', count: 12, exampleId: postIdOf(12) }]);
  await edit(1, 1, 0);
  await remove(1, 2);
  await apply();
  expect(await readSkipped()).toMatchObject([{ count: 10 }]);
});

test('a map that changes its argument affects neither the ids nor other tables', async () => {
  const { log, run } = createHistory();
  const map: PostTable['map'] = (post) => Object.assign(Object.assign(post, { id: 'other' }).data!, { meters: 2 });
  const tables = await createTables(await postgres.createDatabase(), log, { changed: { from: 'posts', columns: runs.columns, map }, runs });
  await run(1, 1, 1);
  await tables.apply();
  expect([await tables.meters('changed'), await tables.meters('runs')]).toEqual([[2], [1]]);
});

test.each([
  [{ pg_class: runs }, 'PostgreSQL reserves'],
  [{ boxes: { ...runs, columns: { xmin: 'integer' } } }, 'system column'],
  [{ runs: { ...runs, columns, indexes: [['json']] } }, 'cannot include the jsonb column'],
  [{ runs: { ...runs, indexes: [Array(33).fill('meters')] } }, 'at most 32 columns'],
  [{ runs: { ...runs, from: 'records: kudos' } }, 'invalid collection name'],
])('rejects a declaration that could never work (%#)', (tables, problem) => {
  expect([...findTableProblems(tables)]).toEqual([expect.stringContaining(problem)]);
});
