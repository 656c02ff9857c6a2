import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkFiles, type ImportFiles } from '../../../src/import/check-files.ts';
import { parseDateCell } from '../../../src/import/columns/dates.ts';
import { readPosts } from '../../../src/import/posts-file.ts';
import { findMark } from '../../../src/text/row-marks.ts';
import { outbox, writeFolder, type Files } from '../../support/archives.ts';

/** The option that names a file is that file's name, up to the dot. */
async function check(files: Files, options: ImportFiles = {}) {
  const folder = await writeFolder(files);
  const paths = Object.fromEntries(Object.keys(files).map((name) => [name.split(/[./]/)[0]!, join(folder, name.split('/')[0]!)]));
  const checked = await checkFiles({ ...paths, ...options }, { signal: new AbortController().signal, count: () => undefined });
  const posts = [];
  if (checked.posts) for await (const batch of readPosts(checked.posts)) posts.push(...batch);
  return { ...checked, posts, texts: posts.map(({ text }) => text), ignored: checked.ignored.flatMap(({ names }) => names) };
}

const reviews = `id,author,text,created_at,is_private,deleted_at,data,repost_of
p1,maria,private,2019-03-04T10:00:00Z,true,,"{""stars"":5}",
p2,maria,,2019-03-05T10:00:00Z,false,2020-01-01T00:00:00Z,,
p3,maria,public,2019-03-06T10:00:00Z,false,NULL,,
p4,ben,RT private,2019-03-07T10:00:00Z,false,,,p1
`;

describe('a table of posts', () => {
  test('loses its private and deleted rows and their reposts, and names the columns that are ignored', async () => {
    const { posts, ignored, leftOut, newcomers } = await check({ 'posts.csv': reviews });
    expect(posts).toEqual([{ id: 'p3', author: 'maria', text: 'public' }]);
    expect([ignored, leftOut.map(({ item }) => item), newcomers]).toEqual([['created_at', 'data'], ['p1', 'p2', 'p4'], ['maria']]);
  });

  test('keeps its dates on request', async () => {
    const { posts, ignored } = await check({ 'posts.csv': reviews }, { dateColumn: 'Created At' });
    expect([posts[0]!.time, ignored]).toEqual([Date.UTC(2019, 2, 6, 10), ['data']]);
    await expect(check({ 'posts.csv': reviews }, { dateColumn: 'when' })).rejects.toThrow('has no column "when"');
  });

  test('stops at an unclear mark, unless its column is to be ignored', async () => {
    const files = { 'posts.csv': 'author,text,privacy\nada,one,public\nada,two,2\n' };
    await expect(check(files)).rejects.toThrow(/posts.csv:3: the column "privacy" .* --ignore-columns "privacy"/);
    expect(await check(files, { ignoreColumns: ['Privacy'] })).toMatchObject({ texts: ['one', 'two'], ignored: ['privacy'] });
  });

  test('has marks and other fields that only a late JSON record contains', async () => {
    const records = Array.from({ length: 30 }, (_, at) => ({ author: 'ada', text: `Post ${at}`, deletedAt: null }));
    const late = { author: 'ada', text: 'Deleted', deletedAt: '2020-01-01', tags: ['a'] };
    const { texts, ignored } = await check({ 'posts.json': JSON.stringify([...records, late]) });
    expect([texts.length, ignored]).toEqual([30, ['tags']]);
  });
});

test('follows and reactions that were undone or are pending are skipped', async () => {
  const { userIndex, reactionCount, ignored } = await check({
    'follows.csv': 'follower,followee,status,since\nada,ben,accepted,2019\ncy,ben,pending,2020\n',
    'posts.csv': 'id,author,text\n1,ben,Hello\n',
    'reactions.csv': 'user,post,deleted,emoji\nada,1,0,x\ncy,1,1,x\n',
  });
  expect([userIndex.users, reactionCount, ignored]).toEqual([['ada', 'ben'], 1, ['since', 'emoji']]);
});

test('an archive names the fields and files that are ignored', async () => {
  const notes = outbox('ada', { content: 'One', data: { stars: 5 } }, { content: 'Two', deleted: '2023-02-01T00:00:00Z' });
  const { texts, ignored } = await check({ 'posts/outbox.json': notes, 'posts/scheduled_posts.json': '[]', 'posts/index.html': '' });
  expect([texts, ignored]).toEqual([['One'], ['data', 'scheduled_posts.json']]);
});

test.for([
  ['isPrivate', 'FALSE', 'keep'],
  ['is_private', 'maybe', 'unclear'],
  ['public', '0', 'skip'],
  ['public', '', 'unclear'],
  ['published_at', '', 'skip'],
  ['deleted_at', '0000-00-00 00:00:00', 'keep'],
  ['deleted_at', '0001-01-01T00:00:00Z', 'unclear'],
  ['audience', 'Only me', 'skip'],
  ['audience', 'friends', 'unclear'],
  ['hidden_from_feed', 'true', 'unclear'],
  ['state', 'CA', 'keep'],
  ['public_metrics.like_count', '3', undefined],
  ['quoted_status.user.protected', 'true', undefined],
] as const)('the column %s with the value "%s": %s', ([column, value, verdict]) => {
  expect(findMark(column)?.(value)).toBe(verdict);
});

test('reads only dates that are unambiguous and past', () => {
  const time = Date.UTC(2019, 2, 4, 10);
  for (const cell of ['2019-03-04 10:00', '2019-03-04 11:00:00+01', '1551693600', '1551693600000', 'Mon Mar 04 10:00:00 +0000 2019'])
    expect(parseDateCell(cell, time), cell).toBe(time);
  for (const cell of ['', '03/04/2019', '2019-02-30', '2019-03-05', '43528']) expect(parseDateCell(cell, time), cell).toBeTypeOf('string');
});
