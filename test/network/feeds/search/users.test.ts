import { expect, test } from 'vitest';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userStreamOf } from '../../../../src/events/ids.ts';
import { PopularityCache } from '../../../../src/network/feeds/search/popular.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { handleOf, createWriter } from '../../../integration/projections/writer.ts';

const postgres = usePostgres();

test('with very many matches, ranks the viewer’s followees and the most followed users first', async () => {
  const users = 1_500;
  const writer = createWriter();
  const { log } = writer;
  for (let user = 0; user < users; user += 1) await writer.register(user);
  const { database, readModel, reach } = await postgres.project(log);

  const clock = createManualClock();
  const popular = new PopularityCache(database, clock);
  const firstFor = async (viewer: number | null) => {
    await reach((await log.tail())!.position);
    const search = { words: ['user'], handle: handleOf(777) };
    const { rows } = await readModel.searchUsers(viewer === null ? null : writer.userId(viewer), search, popular);
    expect(new Set(rows.map(({ id }) => id)).size).toBe(100);
    return rows.slice(0, 4).map(({ handle }) => handle);
  };
  const addFollowers = async (followee: number, followers: number) => {
    for (let follower = 1; follower <= followers; follower += 1) await writer.follow(follower, followee);
  };
  for (let rank = 0; rank < 6; rank += 1) await addFollowers(900 + rank, 10 - rank);
  expect(await firstFor(null)).toEqual([777, 900, 901, 902].map(handleOf));

  // These changes apply immediately, except for user 999's new followers, which need a cache refresh.
  await writer.follow(0, 888);
  const append = (user: number, event: DomainEvent) => writer.append(userStreamOf(writer.userId(user)), [event]);
  await append(0, { type: 'UserBlocked', blockedId: writer.userId(900) });
  await append(0, { type: 'UserMuted', mutedId: writer.userId(901) });
  await append(902, { type: 'AccountSuspended' });
  await append(903, { type: 'AccountDeleted' });
  await addFollowers(999, 20);
  expect(await firstFor(0)).toEqual([777, 888, 904, 905].map(handleOf));

  await clock.advance(10 * 60_000);
  await expect.poll(() => firstFor(null), { timeout: 20_000 }).toEqual([777, 999, 900, 901].map(handleOf));

  // Rows that are an hour old may contain erased text, so even the first search waits for new ones.
  await addFollowers(998, 30);
  await clock.advance(60 * 60_000);
  expect(await firstFor(null)).toEqual([777, 998, 999, 900].map(handleOf));
});
