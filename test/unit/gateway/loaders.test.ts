import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { Loaders } from '../../../src/network/model/loaders.ts';
import { shareReads } from '../../../src/network/read-model.ts';
import type { PostRow } from '../../../src/network/model/rows/post-row.ts';
import type { ReadModel } from '../../../src/network/model/ports/read-model.ts';
import type { PostLookup } from '../../../src/network/model/rows/viewer-state.ts';

test('batches the post lookups of different viewers within one event loop turn, without caching them for later requests', async () => {
  const reads: (readonly PostLookup[])[] = [];
  const readModel = shareReads({
    postsById(wanted: readonly PostLookup[]) {
      reads.push(wanted);
      return Promise.resolve(wanted.map(({ id, viewer }) => ({ id, text: `for ${viewer}` }) as PostRow));
    },
  } as unknown as ReadModel);
  const post = 'post' as PostId;
  const textFor = async (viewer: string) => (await new Loaders({ readModel }, viewer as UserId).posts.load(post))!.text;

  const first = textFor('ann');
  // Simulates two requests that arrive together.
  await Promise.resolve();
  expect(await Promise.all([first, textFor('bob')])).toEqual(['for ann', 'for bob']);
  expect(reads).toEqual([['ann', 'bob'].map((viewer) => ({ id: post, viewer }))]);

  await nextTurn();
  expect(await textFor('ann')).toBe('for ann');
  expect(reads).toHaveLength(2);
});
