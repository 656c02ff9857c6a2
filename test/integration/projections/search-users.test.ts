import { expect, test } from 'vitest';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { userStreamOf } from '../../../src/events/ids.ts';
import { createReadModel } from '../../../src/network/read-model.ts';
import type { MostFollowed } from '../../../src/network/search/most-followed.ts';
import { seededRandom } from '../../../src/random.ts';
import { usePostgres } from './setup.ts';
import { handleOf, createWriter } from './writer.ts';

const postgres = usePostgres();

test('where very many fit, the best are found among the most followed, as among all', async () => {
  const users = 10_100;
  const writer = createWriter();
  const { log } = writer;
  for (let user = 0; user < users; user += 1) await writer.register(user);
  const { database, readModel, reach } = await postgres.project(log);

  const findMostFollowed = async (count: number): Promise<MostFollowed> => {
    const all = await database.query<{ id: UserId; count: string }>({
      text: 'select id, follower_count as count from network4.users order by follower_count desc',
    });
    const others = Number(all[count]?.count ?? 0);
    return { ids: all.flatMap((user) => (Number(user.count) > others ? user.id : [])), others };
  };
  const statements: (string | undefined)[] = [];
  const noting = createReadModel(
    { ...database, query: (statement) => (statements.push(statement.name), database.query(statement)) },
    log.id,
  );
  /** Returns how it was searched. */
  const compare = async (viewer: number | null) => {
    await reach((await log.tail())!.position);
    const search = { words: ['user'], handle: handleOf(7) };
    const id = viewer === null ? null : writer.userId(viewer);
    statements.length = 0;
    const { rows } = await noting.searchUsers(id, search, findMostFollowed);
    const handles = rows.map(({ handle }) => handle);
    expect(handles).toEqual((await readModel.searchUsers(id, search, async () => undefined)).rows.map(({ handle }) => handle));
    expect(handles).toHaveLength(100);
    expect(handles[0]).toBe(handleOf(7));
    return statements.join(', ');
  };

  const random = seededRandom(1);
  const follow = async (followee: number) => {
    const follower = Math.floor(users * random.float());
    if (follower !== followee) await writer.follow(follower, followee);
  };
  for (let user = 50; user < 120; user += 1) await follow(user);
  expect(await compare(null)).toBe('best-users, do-many-users-fit, best-users, found-users');

  for (let step = 0; step < 1_000; step += 1) await follow(1_000 + Math.floor(500 * random.float() ** 2));
  for (const followee of [3, 4, 1_499]) await writer.follow(0, followee);
  const does = (user: number, event: DomainEvent) => writer.append(userStreamOf(writer.userId(user)), [event]);
  await does(0, { type: 'UserBlocked', blockedId: writer.userId(1_000) });
  await does(0, { type: 'UserMuted', mutedId: writer.userId(1_001) });
  await does(1_002, { type: 'AccountSuspended' });
  await does(1_003, { type: 'AccountDeleted' });
  for (const viewer of [null, 0, 1_000, 1_200]) expect(await compare(viewer)).toBe('best-users');
});
