import { expect, test } from 'vitest';
import type { RecordedCommit } from '../../../src/events/event-log.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import type { Queryable } from '../../../src/projections/postgres/database.ts';
import { ensureLive } from '../../../src/projections/runner/checkpoints.ts';
import { readAll } from '../../support/whole-log.ts';
import { usePostgres } from './setup.ts';
import { createWriter } from './writer.ts';

const postgres = usePostgres();
const { schema } = networkProjection;

async function createTables() {
  const [writer, database] = [createWriter(), await postgres.createDatabase()];
  await ensureLive(database, networkProjection, writer.log.id);
  for (const user of [1, 2]) await writer.register(user);
  let applied = 0;

  /** Applies the new commits as one batch, and returns its statements. */
  async function applyBatch(): Promise<string[]> {
    const commits: RecordedCommit[] = (await readAll(writer.log)).slice(applied);
    applied += commits.length;
    const statements: string[] = [];
    const recording: Queryable = {
      query(statement) {
        statements.push(statement.text);
        return database.query(statement);
      },
    };
    await networkProjection.write(recording, schema, commits);
    return statements;
  }
  return { writer, database, applyBatch };
}

test('one statement creates a notification or restores it at its original position', async () => {
  const { writer, database, applyBatch } = await createTables();
  const readNotifications = () => database.query({ text: `select place, undone from ${schema}.notifications` });
  const countWrites = async () => (await applyBatch()).filter((sql) => /(into|update) \w+\.notifications/.test(sql)).length;

  await writer.follow(1, 2);
  expect(await countWrites()).toBe(1);
  const original = await readNotifications();
  await writer.unfollow(1, 2);
  await applyBatch();
  expect(await readNotifications()).toMatchObject([{ undone: true }]);
  await writer.follow(1, 2);
  expect(await countWrites()).toBe(1);
  expect(await readNotifications()).toEqual(original);
});

test('updating the count of an old post writes to no index', async () => {
  const { writer, database, applyBatch } = await createTables();
  for (let post = 1; post <= 300; post += 1) await writer.post(1, post);
  await applyBatch();
  const counts = await database.transaction({}, async (db) => {
    await db.query({ text: `update ${schema}.posts set like_count = like_count + 1 where text like '%00'` });
    return db.query({ text: `select n_tup_upd::int, n_tup_hot_upd::int from pg_stat_xact_user_tables where relname = 'posts'` });
  });
  expect(counts).toEqual([{ n_tup_upd: 3, n_tup_hot_upd: 3 }]);
});
