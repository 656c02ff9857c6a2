import { expect, test } from 'vitest';
import { buildRows, type Entry } from '../../../web/site/feeds/timelines/rows.ts';

const ada = { handle: 'ada', name: 'Ada' };
const bob = { handle: 'bob', name: 'Bob' };
const entry = (cursor: string, postId: string, repostedBy: Entry['repostedBy'] = null): Entry => ({ cursor, postId, repostedBy });

test('shows a post once, at its newest position, with all its reposters', () => {
  const pages = [[entry('5', 'p', ada), entry('4', 'q')], [entry('3', 'p', bob), entry('2', 'p', ada)], [entry('1', 'p')]];
  expect(buildRows(pages)).toEqual([
    [
      { key: '5', postId: 'p', reposters: [ada, bob] },
      { key: '4', postId: 'q', reposters: [] },
    ],
    [],
    [],
  ]);
});

test('does not repeat the shown or collapsed posts of a group on an older page', () => {
  const member = (id: string, ...foldedIds: string[]) => ({ id, parentId: id.slice(0, -1), foldedIds });
  const grouped = (postId: string, ...group: ReturnType<typeof member>[]) => ({ cursor: postId, postId, repostedBy: null, group });
  const newer = [grouped('abc', member('ab', 'a'), member('abc'))];
  const older = ['abx', 'ab', 'a'].map((id) => grouped(id, member('a'), member('ab'), member('abx')));
  expect(buildRows([newer, older])).toMatchObject([
    [
      { postId: 'ab', folded: 1, hasReplyBelow: true },
      { postId: 'abc', isInThread: true },
    ],
    [{ postId: 'abx', showsParentExcerpt: true, isInThread: false }],
  ]);
});

test('a busy thread in a channel appears once, with its first post and its three newest replies', () => {
  const page = (from: number, to: number, ...more: string[]): Entry[] => {
    const ids = Array.from({ length: to - from + 1 }, (_, index) => `r${from + index}`);
    const group = ['first', ...ids].map((id) => ({ id, parentId: id === 'first' ? undefined : 'first', foldedIds: [] }));
    const replies = ids.toReversed().map((id) => ({ ...entry(id, id), group, repliesTo: 'first' }));
    return [...replies, ...more.map((id) => ({ ...entry(id, id), ...(id === 'first' && { group }) }))];
  };
  const shown = (...pages: Entry[][]) =>
    buildRows(pages).map((rows) => rows.map(({ postId, allRepliesAt }) => (allRepliesAt ? `${allRepliesAt}…${postId}` : postId)));
  expect(shown(page(31, 50), page(11, 30), page(1, 10, 'first', 'other'))).toEqual([['first', 'first…r48', 'r49', 'r50'], [], ['other']]);
  expect(shown(page(49, 50), page(29, 48))).toEqual([['first', 'r49', 'r50'], ['first…r48']]);
  expect(shown(page(1, 9).map((each) => ({ ...each, repliesTo: undefined })))[0]).toHaveLength(10);
});
