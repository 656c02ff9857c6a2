import { expect, test } from 'vitest';
import { cacheScale } from '../../../src/platform/machine-memory.ts';

test.each([
  ['shrink with 512 MB', { total: 512e6 }, 1, 0.15],
  ['follow the limit of a container', { total: 64e9, constrained: 512e6 }, 32, 0.15],
  ['have their standard size with 2 GB', { total: 2e9 }, 2, 1],
  ['grow with the memory', { total: 8e9 }, 2, 4],
  ['leave room for the other gateways of the node', { total: 8e9 }, 4, 2],
  ['keep their standard size with many cores', { total: 8e9 }, 16, 1],
  ['do not outgrow the heap', { total: 64e9, heap: 1.28e9 }, 2, 2],
  ['stop growing at their limit', { total: 512e9, heap: 64e9 }, 2, 6],
])('caches %s', (_, machine, cores, scale) => {
  expect(cacheScale({ constrained: undefined, heap: 4e9, ...machine }, cores)).toBeCloseTo(scale);
});
