import { expect, test } from 'vitest';
import { branchesOf, withMissing, withReply, withoutRedundant } from '../../../web/site/content/threads/reply-tree.ts';

/** `a1` is a reply to `a`. */
const lineOf = (id: string) => ({ id, parentId: id.slice(0, -1) });
const lines = (ids: string) => ids.split(' ').map(lineOf);

test('inserts a reply after its older siblings and their descendants', () => {
  expect(withReply(lines('a a1 a1x a2 b'), lineOf('a3'))).toEqual(lines('a a1 a1x a2 a3 b'));
  expect(withReply(lines('a b'), lineOf('a1'))).toEqual(lines('a a1 b'));
  expect(withReply(lines('a a1'), lineOf('a1'))).toEqual(lines('a a1'));
  expect(withReply(lines('b'), lineOf('a1'))).toEqual(lines('b'));
});

test('splits descendants at the direct replies', () => {
  expect(branchesOf(lines('a a1 a1x b c c1'))).toEqual([lines('a a1 a1x'), lines('b'), lines('c c1')]);
  expect(branchesOf([])).toEqual([]);
});

test('adds missing ids where they were read, and moves no other', () => {
  expect(withMissing(['live', 'd', 'deleted', 'b'], ['e', 'd', 'c', 'b', 'a'])).toEqual(['e', 'live', 'd', 'c', 'deleted', 'b', 'a']);
});

test('keeps a placeholder that has replies', () => {
  expect(withoutRedundant(lines('a a1 a2 a2x b b1'), ({ id }) => id !== 'a2x')).toEqual(lines('a a2 a2x'));
});
