import { expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { userStreamOf } from '../../../src/events/ids.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createTableAnalyzer } from '../../../src/projections/runner/analyze.ts';
import { measureDatabaseCost } from '../../support/database-cost.ts';
import { usePostgres } from './setup.ts';
import { createWriter, handleOf, postIdOf } from './writer.ts';

const postgres = usePostgres();

test('after a burst, no statement keeps the plan that was made for empty tables', async () => {
  const writer = createWriter();
  const { database, reach } = await postgres.project(writer.log, [networkProjection]);
  await reach(await writer.register(0));
  for (const { name } of networkProjection.tables)
    await database.query({ text: `alter table ${live}.${name} set (autovacuum_enabled = off)` });
  await database.query({ text: 'analyze' });
  const previous = (user: number) => ({ postId: postIdOf(user - 1), authorId: writer.userId(user - 1) });
  const append = (user: number, ...events: DomainEvent[]) => writer.append(userStreamOf(writer.userId(user)), events);
  const join = (user: number) =>
    append(
      user,
      { type: 'UserRegistered', handle: handleOf(user), name: '', passwordHash: '-' },
      { type: 'PostCreated', postId: postIdOf(user), text: `#tag @${handleOf(user - 1)}`, inReplyTo: previous(user) },
      { type: 'PostLiked', ...previous(user) },
      { type: 'PostReposted', ...previous(user) },
      { type: 'UserFollowed', followeeId: writer.userId(user - 1) },
    );
  const joinAndUndo = async (user: number) => {
    await reach(await join(user));
    await reach(await append(user, { type: 'PostUnliked', ...previous(user) }));
    await reach(await writer.unfollow(user, user - 1));
    await reach(await writer.remove(user, user));
  };

  const users = 3_000;
  await joinAndUndo(1);
  for (let user = 2; user <= users; user += 1) {
    const position = await join(user);
    if (user % 100 === 0) await reach(position);
  }
  await joinAndUndo(users + 1);
  const { details } = await measureDatabaseCost({ caughtUp: async () => {} }, () => joinAndUndo(users + 2));
  expect(details).not.toEqual([]);
  expect(details.filter(({ rows }) => rows > 100)).toEqual([]);
});

test('a table is analyzed once it has doubled, and a lock only postpones that', async () => {
  const database = await postgres.createDatabase();
  await database.query({ text: `create schema ${live}; create table ${live}.numbers (n int) with (autovacuum_enabled = off)` });
  const analyze = createTableAnalyzer(database, live, silentLogger);
  const insert = (count: number) => database.query({ text: `insert into ${live}.numbers select generate_series(1, ${count})` });
  const knownRows = async () => {
    await analyze(limits.tableGrowthCheckEvents);
    return (await database.query<{ reltuples: number }>({ text: `select reltuples from pg_class where relname = 'numbers'` }))[0]!
      .reltuples;
  };
  await insert(5_000);
  expect(await knownRows()).toBe(5_000);
  await insert(1_000);
  expect(await knownRows()).toBe(5_000);
  await insert(5_000);
  await database.transaction({}, async (db) => {
    await db.query({ text: `lock table ${live}.numbers` });
    expect(await knownRows()).toBe(5_000);
  });
  expect(await knownRows()).toBe(11_000);
});
