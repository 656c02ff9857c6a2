import { afterAll, beforeAll, expect, test } from 'vitest';
import { runAll } from '../../../src/projections/postgres/database.ts';
import { planMemoryOf } from '../../support/plan-memory.ts';
import { startTestPostgres, type TestPostgres } from '../../support/postgres.ts';

const preparedBytesMax = 1024 ** 2;

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startTestPostgres();
});
afterAll(() => postgres.stop());

const statement = (number: number) => ({
  name: `statement ${number}`,
  text: `select ${number} as number from items where id = $1 ${'or exists (select from items other where other.id = items.id + 1 offset 0) '.repeat(10)}`,
  values: ['1'],
});

test.each(['queries', 'deferred writes'])('a connection keeps only the plans that its %s have used recently', async (kind) => {
  const { database } = await postgres.createDatabase({ poolSize: 1, preparedBytesMax });
  await database.query({ text: 'create table items (id int primary key); insert into items values (1)' });
  const run = (number: number) =>
    kind === 'queries'
      ? database.query(statement(number))
      : database.transaction({ deferring: true, isSmall: true }, (db) => runAll(db, [statement(number)]));
  const findPrepared = () => database.query({ text: `select prepare_time::text from pg_prepared_statements where name = 'statement 0'` });

  await run(0);
  const frequent = await findPrepared();
  for (let number = 1; number <= 40; number += 1) for (const each of [number, 0]) await run(each);

  expect(await planMemoryOf(database)).toBeLessThan(2 * preparedBytesMax);
  expect(await findPrepared()).toEqual(frequent);
  expect(await database.query(statement(1))).toEqual([{ number: 1 }]);
});
