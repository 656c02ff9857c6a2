import { expect, test } from 'vitest';
import { SecondChanceCache } from '../../../src/platform/collections/second-chance-cache.ts';
import { fc } from '../../support/fast-check.ts';

test('keeps an entry that is being read, while others come and go', () => {
  const cache = new SecondChanceCache<number, string>(10);
  cache.set(0, 'hot', 1);
  for (let key = 1; key < 100; key++) {
    cache.set(key, 'cold', 1);
    expect(cache.get(0)).toBe('hot');
  }
  expect([cache.get(1), cache.get(99)]).toEqual([undefined, 'cold']);
});

test('stays within its size, and never returns a replaced value', async () => {
  const writes = fc.array(fc.tuple(fc.nat(9), fc.integer({ min: 1, max: 120 })), { maxLength: 50 });
  await fc.assert(
    fc.property(writes, (all) => {
      const cache = new SecondChanceCache<number, number>(100);
      for (const [key, size] of all) {
        cache.set(key, size, size);
        expect(cache.get(key)).toBe(size <= 100 ? size : undefined);
        expect(Array.from({ length: 10 }, (_, each) => cache.get(each) ?? 0).reduce((a, b) => a + b)).toBeLessThanOrEqual(100);
      }
    }),
  );
});
