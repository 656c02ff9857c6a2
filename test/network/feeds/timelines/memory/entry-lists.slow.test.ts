import { expect, onTestFinished, test } from 'vitest';
import type { Handle } from '../../../../../src/platform/handle.ts';
import type { LogId, UserId } from '../../../../../src/events/ids.ts';
import type { PostId } from '../../../../../src/network/model/values/post-id.ts';
import type { PostRow } from '../../../../../src/network/model/rows/post-row.ts';
import type { UserRow } from '../../../../../src/network/model/rows/user-row.ts';
import { Entry } from '../../../../../src/network/feeds/timelines/entry.ts';
import { toNewPostRow } from '../../../../../src/network/content/posts/new-row.ts';
import { unpackedCache } from '../../../../../src/network/feeds/timelines/memory/entry-store.ts';
import { TimelineIndex } from '../../../../../src/network/feeds/timelines/memory/timeline-index.ts';
import { positionToNumber, entryPlace, skippedMax } from '../../../../../src/network/feeds/timelines/memory/entry-lists.ts';
import { seededRandom } from '../../../../../src/platform/random.ts';
import { memoryAfterCollection } from '../../../../support/heap.ts';

const idOf = (user: number) => `${user.toString(16).padStart(8, '0')}-0000-4000-8000-000000000000` as UserId;
const at = (commit: number) => ({ logId: 'log' as LogId, commit, index: commit % 3 });
const counts = { postCount: 1, followerCount: 2, followingCount: 3 };
const authorOf = (user: number): UserRow => ({ id: idOf(user), handle: 'ada' as Handle, name: 'Ada', bio: '', createdAt: 5, ...counts });
const rowOf = (author: UserRow, commit: number, text: string, postId = `post ${commit}` as PostId) =>
  toNewPostRow({ type: 'PostCreated', postId, text }, author, at(commit), 1_700_000_000_000 + commit);

const everything = { below: Infinity, end: -1, count: Infinity };
const ownersIn = ({ relations }: TimelineIndex, users: readonly UserRow[]) => Int32Array.from(users, ({ id }) => relations.numberOf(id));

const rare: readonly Partial<PostRow>[] = [
  {},
  { inReplyTo: 'parent' as PostId, parentAuthorId: idOf(3), replyCount: 1, repostCount: 2, likeCount: 3 },
  { contentWarning: '"\\', sensitive: true, language: 'ja' },
  { unlisted: true, restrictedTo: 'followers', quotedId: 'quoted' as PostId },
];

test.each([1, 2, 3])('packed entries match a plain array after random operations (seed %i)', (seed) => {
  const { sizeMax } = unpackedCache;
  onTestFinished(() => void (unpackedCache.sizeMax = sizeMax));
  unpackedCache.sizeMax = 25;
  const { float } = seededRandom(seed);
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(items.length * float())]!;
  const text = () => pick(['a', '鳥', '🐦', '\ud800', '\u0000\n"']).repeat(1 + 400 * float() ** 4);
  const authors = [1, 2, 3, 4, 5].map(authorOf);
  const index = new TimelineIndex(null, undefined);
  let plain: Entry[] = [];

  const add = (entry: Entry, end: 'newest' | 'oldest') => {
    index.add(new Entry(index.withSharedAuthor({ ...entry.row, author: { ...entry.row.author } }), entry.repost, []), end);
    plain = end === 'newest' ? [entry, ...plain] : [...plain, entry];
  };
  for (let commit = 1_000; commit > 980; commit -= 1) add(new Entry(rowOf(pick(authors), commit, text()), null, []), 'oldest');
  for (let commit = 1_001; commit < 1_500; commit += 1) {
    const [user, position] = [pick(authors), at(commit)];
    add(new Entry({ ...rowOf(user, commit, text()), ...pick(rare) }, null, []), 'newest');
    const { row, postId, ownerId } = pick(plain);
    pick([
      () => {
        const entry = { position: at(++commit), repostedBy: user.id };
        add(new Entry({ ...row, entry }, { by: user.id, at: commit }, []), 'newest');
      },
      () => {
        index.apply({ type: 'PostDeleted', postId }, row.author.id, position);
        plain = plain.filter((each) => each.postId !== postId);
      },
      () => {
        index.apply({ type: 'RepostUndone', postId, authorId: row.author.id }, ownerId, position);
        plain = plain.filter((each) => each.postId !== postId || each.repost?.by !== ownerId);
      },
      () => {
        const edit = { text: text(), contentWarning: null, sensitive: false, language: null, edited: { at: 7, count: 1 } };
        index.edit({ type: 'PostEdited', postId, text: edit.text, number: 1 }, 7);
        plain = plain.map((each) => (each.postId === postId ? new Entry({ ...each.row, ...edit }, each.repost, []) : each));
      },
      () => index.apply({ type: 'ProfileChanged', name: Object.assign(user, { name: text() }).name }, user.id, position),
      () => {
        index.shrinkTo(index.bytes - 1);
        plain.pop();
      },
    ])();

    const some = authors.filter(() => float() < 0.7);
    const [below, end] = [
      positionToNumber(at(commit + 5 - Math.floor(100 * float()))),
      positionToNumber(at(commit - Math.floor(300 * float()))),
    ];
    const isWanted = (each: Entry) => some.some(({ id }) => id === each.ownerId) && entryPlace(each) < below && entryPlace(each) > end;
    expect(index.entries.mergeNewest(ownersIn(index, some), () => true, { below, end, count: 8 })).toEqual(
      plain.filter(isWanted).slice(0, 8),
    );
  }
  expect(index.entries.mergeNewest(ownersIn(index, authors), () => true, everything)).toEqual(plain);
  index.shrinkTo(0);
  expect(index.bytes).toBe(index.relations.bytes);
});

test('a page that would skip too many entries falls back to PostgreSQL', () => {
  const index = new TimelineIndex(null, undefined);
  const authors = Array.from({ length: 50 }, (_, user) => authorOf(user + 1));
  const posts = skippedMax + 1_000;
  for (let commit = 1; commit <= posts; commit += 1) index.add(new Entry(rowOf(authors[commit % 50]!, commit, `${commit}`), null, []));
  const before = (commit: number) =>
    index.entries.mergeNewest(ownersIn(index, authors), () => true, { below: positionToNumber(at(commit)), end: -1, count: 1 });
  expect(before(2_000)?.map(({ row }) => row.text)).toEqual(['1999']);
  expect(before(100)).toBeUndefined();
});

test('distinguishes posts whose ids have the same hash', () => {
  const index = new TimelineIndex(null, undefined);
  const [first, second] = ['costarring', 'liquid'] as [PostId, PostId];
  index.add(new Entry(rowOf(authorOf(1), 1, 'first', first), null, []));
  index.add(new Entry(rowOf(authorOf(1), 2, 'second', second), null, []));
  index.apply({ type: 'PostDeleted', postId: second }, idOf(1), at(3));
  expect([first, second].map((id) => index.entries.find(id)?.row.text)).toEqual(['first', undefined]);
});

test('posts and authors stay off the heap even after being read, and the size estimate is accurate', () => {
  const { sizeMax } = unpackedCache;
  onTestFinished(() => void (unpackedCache.sizeMax = sizeMax));
  unpackedCache.sizeMax = 500;
  const [posts, authors] = [50_000, Array.from({ length: 10_000 }, (_, user) => authorOf(user + 1))];
  const before = memoryAfterCollection();
  const index = new TimelineIndex(null, undefined);
  for (let commit = 1; commit <= posts; commit += 1)
    index.add(new Entry(rowOf(authors[commit % authors.length]!, commit, 'x'.repeat(90), idOf(commit) as string as PostId), null, []));
  expect(index.entries.mergeNewest(ownersIn(index, authors), () => false, everything)).toEqual([]);
  const after = memoryAfterCollection();
  expect((after.heapUsed - before.heapUsed) / posts).toBeLessThan(100);
  expect((after.heapUsed - before.heapUsed + after.arrayBuffers - before.arrayBuffers) / index.bytes).toBeLessThan(1.15);
});
