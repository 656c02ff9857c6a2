import { expect, test } from 'vitest';
import { userStreamOf } from '../../../../src/events/ids.ts';
import { searchProjection, searchSchema } from '../../../../src/network/feeds/search/projection.ts';
import { networkProjection } from '../../../../src/network/tables.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { tableSql } from '../../../../src/projections/projection.ts';
import { replay, rollback } from '../../../../src/projections/replay/replay.ts';
import { inSchema } from '../../../../src/projections/tables/table-sql.ts';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createWriter, postIdOf, type Writer } from '../../../integration/projections/writer.ts';
import { eventually } from '../../../support/wait-for.ts';
import { readAll } from '../../../support/whole-log.ts';

const postgres = usePostgres();
const projections = [networkProjection, searchProjection];
const cleanUp = searchProjection.cleanUp!;

/** User 0 has enough regular and imported posts to fill a page without the GIN index. User 1 has one of each. */
async function writePosts(): Promise<Writer> {
  const writer = createWriter();
  for (const user of [0, 1]) await writer.register(user);
  for (let post = 0; post < 22; post++)
    await writer.append(userStreamOf(writer.userId(post < 20 ? 0 : 1)), [
      { type: 'PostCreated', postId: postIdOf(post), text: `owl ${post}`, ...(post % 2 === 1 && { history: {} }) },
    ]);
  return writer;
}

/** Afterwards, only posts 0 to 15 contain "owl". */
async function removeMatches(writer: Writer): Promise<void> {
  for (const post of [16, 17]) await writer.remove(0, post);
  for (const post of [18, 19])
    await writer.append(userStreamOf(writer.userId(0)), [{ type: 'PostEdited', postId: postIdOf(post), number: 1, text: 'heron' }]);
  await writer.append(userStreamOf(writer.userId(1)), [{ type: 'AccountDeleted' }]);
}

test.each([
  ['behind', 'search', 'network'],
  ['ahead', 'network', 'search'],
])('an index that is %s finds no deleted post and no other version of a post', async (_, stopped, advancing) => {
  const writer = await writePosts();
  const { database, readModel, running, caughtUp, reach } = await postgres.project(writer.log, projections);
  await reach((await writer.log.tail())!.position);
  await running.find(({ name }) => name === stopped)!.stop();
  await removeMatches(writer);
  expect(await caughtUp.waitFor([advancing], await writer.post(0, 99, 'heron'), 20_000)).toBe(true);
  await eventually(async () => !(await cleanUp.isNeeded(database, searchSchema)), 'the index is clean');

  const expected = [14, 12, 10, 8, 6, 4, 2, 0, 15, 13, 11, 9, 7, 5, 3, 1].map((post) => `owl ${post}`);
  for (const inLibrary of [false, true])
    for (const count of [5, 100]) {
      const find = async (word: string): Promise<string[]> => {
        const { rows } = await readModel.searchPosts(writer.userId(0), { words: [word], authors: [], inLibrary }, { take: 'first', count });
        return rows.map(({ text }) => text);
      };
      expect(await find('owl')).toEqual(expected.slice(0, count));
      expect(await find('heron')).toEqual([]);
    }
});

test('the rows are the same for any batch size, for duplicate batches, and after a replay and a rollback', async () => {
  const writer = await writePosts();
  await removeMatches(writer);
  const { log } = writer;
  const { database, reach } = await postgres.project(log, projections);
  await reach((await log.tail())!.position);
  const options = { log, database, clock: systemClock, logger: silentLogger };
  await replay({ ...options, projections: [networkProjection] });
  expect(await rollback({ ...options, projections })).toEqual({ projections: ['network'] });
  expect(await replay({ ...options, projections: [searchProjection] })).toMatchObject({ projections: [{ outcome: 'equal' }] });
  expect(await rollback({ ...options, projections })).toEqual({ projections: ['network', 'search'] });

  const rowsOf = (schema: string): Promise<object[][]> =>
    Promise.all(searchProjection.tables.map(({ name }) => database.query({ text: `table ${schema}.${name} order by 1` })));
  const expected = await rowsOf(searchSchema);
  expect(expected.map(({ length }) => length)).toEqual([9, 9, 0, 0, 0, 0, 0, 0, 0, 0]);
  const commits = await readAll(log);
  for (const size of [1, 7, commits.length]) {
    const schema = `batches${size}`;
    await database.query({ text: inSchema(`create schema ${schema}; ${searchProjection.tables.map(tableSql).join(';')}`, schema) });
    for (let at = 0; at < commits.length; at += size)
      for (let time = 0; time < 2; time++) await searchProjection.write(database, schema, commits.slice(at, at + size));
    while (await cleanUp.step(database, schema));
    expect(await rowsOf(schema)).toEqual(expected);
  }
});

test('a large deleted account is removed from the index in steps', async () => {
  const writer = createWriter();
  const { database, running } = await postgres.project(writer.log, [searchProjection]);
  await running[0]!.stop();
  await database.query({
    text: `insert into ${searchSchema}.deleted_accounts values ('${writer.userId(0)}', 9000);
      insert into ${searchSchema}.post_words select gen_random_uuid(), n, '{@${writer.userId(0)}}', '{}', '{}', '{}', 0 from generate_series(1, 6000) n`,
  });
  const remaining: number[] = [];
  while (await cleanUp.step(database, searchSchema))
    remaining.push((await database.query({ text: `select from ${searchSchema}.post_words` })).length);
  expect(remaining).toEqual([1_000, 0]);
});
