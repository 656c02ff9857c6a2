import { expect, test } from 'vitest';
import { spreadAuthors } from '../../../src/network/feeds/ranked/spread-authors.ts';
import { fc } from '../../support/fast-check.ts';

const spread = (authors: string, postsMax: number) =>
  spreadAuthors(
    authors.split('').map((authorId, rank) => ({ authorId, rank })),
    postsMax,
  );

test.each([
  ['abcd', 1, 'abcd'],
  ['aaabbc', 3, 'ababac'],
  ['aaaaab', 3, 'abaa'],
  ['', 3, ''],
])('%j with at most %i of an author becomes %j', (authors, postsMax, expected) => {
  expect(
    spread(authors, postsMax)
      .map(({ authorId }) => authorId)
      .join(''),
  ).toBe(expected);
});

test("no 20 consecutive posts have too many of one author, each author's stay in order, and only posts without room are dropped", async () => {
  const authors = fc.string({ unit: fc.constantFrom(...'aaaaaabbbcdefghijk'.split('')), maxLength: 200, size: 'max' });
  await fc.assert(
    fc.property(authors, fc.integer({ min: 1, max: 25 }), (ranked, postsMax) => {
      const result = spread(ranked, postsMax);
      const ranksOf = (author: string, posts = result) => posts.filter(({ authorId }) => authorId === author).map(({ rank }) => rank);
      for (const author of new Set(ranked)) {
        const all = ranked.split('').flatMap((each, rank) => (each === author ? rank : []));
        expect(ranksOf(author)).toEqual(all.slice(0, ranksOf(author).length));
        expect(Math.max(...result.map((_, at) => ranksOf(author, result.slice(at, at + 20)).length))).toBeLessThanOrEqual(postsMax);
        expect(ranksOf(author).length === all.length || ranksOf(author, result.slice(-19)).length === postsMax).toBe(true);
      }
    }),
    { numRuns: 40 },
  );
});
