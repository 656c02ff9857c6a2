import { expect, test } from 'vitest';
import { RowCache } from '../../../../../src/network/feeds/timelines/hydration/row-cache.ts';

const oneRound = { round: 0, tryReload: () => true };

test('a fact that was forgotten while it was read is read again', async () => {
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

test('a failed read is not remembered', async () => {
  let reads = 0;
  const counts = new RowCache(async () => (reads++ === 0 ? Promise.reject(new Error('away')) : new Map()), oneRound);
  await expect(counts.get('post')).rejects.toThrow('away');
  expect(await counts.get('post')).toBeNull();
});

test('the oldest facts make room', async () => {
  const texts = new RowCache(async (ids) => new Map(ids.map((id) => [id, { text: id.repeat(1_000) }])), oneRound, 5_000);
  for (const id of 'abc') await texts.get(id);
  expect(texts.get('c')).not.toBeInstanceOf(Promise);
  await expect(texts.get('a')).resolves.toBeDefined();
});

test('what a row begins with does not replace what was read of it', async () => {
  const counts = new RowCache(async (ids) => new Map(ids.map((id) => [id, { likes: 1 }])), oneRound);
  await counts.get('read');
  const reading = counts.get('being read');
  for (const id of ['new', 'read', 'being read']) counts.prime(id, { likes: 0 });
  await reading;
  expect(counts.get('new')).toEqual({ likes: 0 });
  expect([await counts.get('read'), await counts.get('being read')]).toEqual([{ likes: 1 }, { likes: 1 }]);
});
