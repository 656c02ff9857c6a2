import { expect, test } from 'vitest';
import { RowCache } from '../../../../../src/network/feeds/timelines/hydration/row-cache.ts';
import { cacheScale } from '../../../../../src/platform/machine-memory.ts';

const oneRound = { round: 0, tryReload: () => true };

test('reloads a row that was invalidated while it was being read', async () => {
  let likes = 0;
  const counts: RowCache<string, { likes: number }> = new RowCache(async () => {
    const found = new Map([['post', { likes }]]);
    if (likes++ === 0) counts.invalidate('post');
    return found;
  }, oneRound);
  await counts.get('post');
  expect(await counts.get('post')).toEqual({ likes: 1 });
  expect(counts.get('post')).toEqual({ likes: 1 });
});

test('does not cache a failed read', async () => {
  let reads = 0;
  const counts = new RowCache(async () => (reads++ === 0 ? Promise.reject(new Error('unavailable')) : new Map()), oneRound);
  await expect(counts.get('post')).rejects.toThrow('unavailable');
  expect(await counts.get('post')).toBeNull();
});

test('evicts the oldest unused rows', async () => {
  const texts = new RowCache(async (ids) => new Map(ids.map((id) => [id, { text: id.repeat(1_000) }])), oneRound, 5_000 / cacheScale());
  for (const id of 'abc') await texts.get(id);
  expect(texts.get('c')).not.toBeInstanceOf(Promise);
  await expect(texts.get('a')).resolves.toBeDefined();
});

test('priming does not overwrite a row that was read or is being read', async () => {
  const counts = new RowCache(async (ids) => new Map(ids.map((id) => [id, { likes: 1 }])), oneRound);
  await counts.get('read');
  const reading = counts.get('being read');
  for (const id of ['new', 'read', 'being read']) counts.prime(id, { likes: 0 });
  await reading;
  expect(counts.get('new')).toEqual({ likes: 0 });
  expect([await counts.get('read'), await counts.get('being read')]).toEqual([{ likes: 1 }, { likes: 1 }]);
});
