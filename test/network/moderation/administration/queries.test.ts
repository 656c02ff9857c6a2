import { expect, test } from 'vitest';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userStreamOf } from '../../../../src/events/ids.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createWriter } from '../../../integration/projections/writer.ts';
import { readAccounts, similarHandles } from '../../../../src/network/moderation/administration/queries.ts';

const postgres = usePostgres();

test('lists and counts accounts without deleted ones, and finds similar handles', { tags: 'journey' }, async () => {
  const writer = createWriter();
  for (const user of [1, 2, 3, 4, 10]) await writer.register(user);
  const append = (user: number, event: DomainEvent) => writer.append(userStreamOf(writer.userId(user)), [event]);
  await append(2, { type: 'AccountSuspended' });
  await append(3, { type: 'AccountDeleted' });
  const { database, reach } = await postgres.project(writer.log);
  await reach((await writer.log.tail())!.position);

  const list = async (filter: { prefix?: string; onlySuspended?: boolean; newest?: boolean }) => {
    const { accounts, total } = await readAccounts(database, {
      prefix: '',
      onlySuspended: false,
      newest: false,
      after: null,
      afterId: null,
      count: 3,
      ...filter,
    });
    return { handles: accounts.map(({ handle }) => handle), total };
  };
  expect(await list({})).toEqual({ handles: ['user_1', 'user_10', 'user_2'], total: 4 });
  expect(await list({ newest: true })).toEqual({ handles: ['user_10', 'user_4', 'user_2'], total: 4 });
  expect(await list({ prefix: 'user_1' })).toEqual({ handles: ['user_1', 'user_10'], total: 2 });
  expect(await list({ onlySuspended: true })).toEqual({ handles: ['user_2'], total: 1 });
  expect(await list({ prefix: 'v' })).toEqual({ handles: [], total: 0 });

  expect((await similarHandles(database, 'usr_1', 10)).toSorted()).toEqual(['user_1', 'user_10', 'user_2', 'user_4']);
  expect(await similarHandles(database, 'oser_1', 1)).toHaveLength(1);
  expect(await similarHandles(database, 'a', 10)).toEqual([]);
});
