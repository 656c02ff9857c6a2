import { expect, test } from 'vitest';
import { userStreamOf } from '../../../../src/events/ids.ts';
import type { Handle } from '../../../../src/platform/handle.ts';
import type { Position } from '../../../../src/events/position.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { PopularityCache } from '../../../../src/network/feeds/search/popular.ts';
import { searchPosts } from '../../../../src/network/feeds/search/queries.ts';
import { seedWithSearch } from '../../../../bench/seeded-network.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createWriter } from '../../../integration/projections/writer.ts';

const postgres = usePostgres();

test('searching span by span finds all posts in order, and reads few rows per page', async () => {
  const writer = createWriter();
  const { database, readModel, reach } = await postgres.project(writer.log);
  await reach(await writer.register(0));
  // The first thousand posts are 50,000 commits apart, and the others 100.
  const spread = `update written set place = 1024 * (least(place / 9216, 1000) * 50000 + place / 9216 * 100)`;
  const statements = seedWithSearch({ people: 10, posts: 6_000, readers: 1, followed: 1 }).toSpliced(3, 0, spread);
  await database.transaction({}, async (session) => {
    for (const sql of statements.slice(1, -1)) await session.query({ text: sql.replace('vacuum (analyze)', 'analyze') });
  });
  const mutedId = (await readModel.userByHandle('reader1' as Handle))!.id;
  await reach(await writer.append(userStreamOf(writer.userId(0)), [{ type: 'UserMuted', mutedId }]));
  for (const words of [['formerly'], ['w100'], ['formerly', 'w30']]) {
    const found: { id: string }[] = [];
    let after: Position | undefined;
    do {
      const range = { take: 'first', count: found.length === 0 ? 5 : 100, ...(after && { after }) } as const;
      const { rows, hasNextPage } = await readModel.searchPosts(writer.userId(0), { words, authors: [] }, range);
      found.push(...rows.map(({ id }) => ({ id })));
      after = hasNextPage ? rows.at(-1)!.position : undefined;
    } while (after);
    const text = `select id from ${live}.posts
      where string_to_array(ltrim(text, '#'), ' ') @> $1 and author_id <> $2 order by place desc`;
    expect(found).toEqual(await database.query({ text, values: [words, mutedId] }));
  }
  const read = await database.transaction({}, async (session) => {
    const text = `select (seq_tup_read + idx_tup_fetch)::int as rows from pg_stat_xact_user_tables where relid = 'search5.post_words'::regclass`;
    const rowsRead = async () => (await session.query<{ rows: number }>({ text }))[0]!.rows;
    await session.query({ text: 'set local plan_cache_mode = force_generic_plan' });
    const before = await rowsRead();
    await searchPosts(session, writer.log.id, null, { words: ['formerly'], authors: [] }, { take: 'first', count: 5 });
    return (await rowsRead()) - before;
  });
  // 3,000 posts contain the word.
  expect(read).toBeLessThan(1_600);
});

test('counts of popular hashtags are cached, but new and deleted hashtags take effect immediately', async () => {
  const writer = createWriter();
  const { database, readModel, reach } = await postgres.project(writer.log);
  for (const user of [0, 1]) await writer.register(user);
  await writer.post(0, 1, '#birds #bird_song');
  await writer.post(1, 2, '#birds #birdbrain');
  await reach(await writer.post(0, 3, '#birds'));
  await database.query({
    text: `insert into ${live}.hashtags select 'birds', md5(n::text)::uuid, 0, false, false from generate_series(1, 20000) n
      union all select 'other' || n, md5('')::uuid, 0, false, false from generate_series(1, 10000) n`,
  });
  const clock = createManualClock();
  const popular = new PopularityCache(database, clock);
  await popular.preload();
  await writer.remove(1, 2);
  await reach(await writer.post(0, 4, '#bird'));
  const find = async () => (await readModel.searchHashtags('bird', popular)).rows.map(({ tag, postCount }) => `${tag} ${postCount}`);
  expect(await find()).toEqual(['birds 20003', 'bird 1', 'bird_song 1']);
  await clock.advance(10 * 60_000);
  await expect.poll(find, { timeout: 20_000 }).toEqual(['birds 20002', 'bird 1', 'bird_song 1']);
});
