import { expect, test } from 'vitest';
import type { PostId } from '../../../../../src/network/model/values/post-id.ts';
import type { PostRow } from '../../../../../src/network/model/rows/post-row.ts';
import type { Entry } from '../../../../../src/network/feeds/timelines/entry.ts';
import { FreshCounts } from '../../../../../src/network/feeds/timelines/hydration/fresh-counts.ts';

const entryOf = (postId: string) =>
  ({ postId, row: { id: postId, text: `text of ${postId}`, author: { name: 'Ann' } } }) as unknown as Entry;

test('callers that arrive during a query share the next query, and get current counts', async () => {
  const queries: (readonly PostId[])[] = [];
  let likeCount = 0;
  const counts = new FreshCounts({
    async postCounts(ids) {
      queries.push(ids);
      const post = { replyCount: 0, repostCount: 0, likeCount };
      const author = { postCount: 1, followerCount: 2, followingCount: 3 };
      await Promise.resolve();
      return new Map(ids.filter((id) => id !== 'gone').map((id) => [id, { post, author }]));
    },
  });
  const likesOf = (rows: readonly PostRow[] | undefined) => rows?.map((row) => [row.id, row.likeCount]);

  const first = counts.hydrate([entryOf('a')]);
  likeCount = 1;
  const later = [['a', 'b'], ['b', 'c'], ['gone']].map((ids) => counts.hydrate(ids.map(entryOf)));
  expect(likesOf(await first)).toEqual([['a', 0]]);
  expect((await Promise.all(later)).map(likesOf)).toEqual([
    [
      ['a', 1],
      ['b', 1],
    ],
    [
      ['b', 1],
      ['c', 1],
    ],
    undefined,
  ]);
  expect(queries).toEqual([['a'], ['a', 'b', 'c', 'gone']]);
  expect((await counts.hydrate([entryOf('a')]))?.[0]).toEqual({
    ...entryOf('a').row,
    replyCount: 0,
    repostCount: 0,
    likeCount: 1,
    author: { name: 'Ann', postCount: 1, followerCount: 2, followingCount: 3 },
  });
});
