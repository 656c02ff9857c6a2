import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { findInput, readLines } from '../../bench/input.ts';
import { fullSizes } from '../../bench/sizes.ts';
import { tempDir } from '../support/temp-dir.ts';

test('the generated network is the one that the published results and bench/README.md describe', async () => {
  const folder = await tempDir('bench-population');
  const input = await findInput({ data: undefined, generatedUsers: fullSizes.generatedUsers, folder, generate: true });
  const [[, ...follows], posts] = [await readLines(input.follows), await readLines(input.posts)];
  expect({
    follows: follows.length,
    mostFollowers: follows.filter((line) => line.endsWith('\t0')).length,
    posts: posts.length,
    withHashtag: posts.filter((text) => /#\p{L}/u.test(text)).length,
    hash: createHash('sha256')
      .update(JSON.stringify([follows, posts]))
      .digest('hex')
      .slice(0, 16),
  }).toEqual({ follows: 68_440, mostFollowers: 3_277, posts: 45_170, withHashtag: 8_985, hash: '768680701424f770' });
});
