import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { writeInGroups } from '../../src/operations/erase/write-in-groups.ts';
import { fullSpeed } from '../../src/platform/throttle.ts';

const busy = { ...fullSpeed, isThrottling: () => true };
const range = (length: number, from = 0) => Array.from({ length }, (_, at) => from + at);

async function* batchesOf(count: number, size: number, failure?: Error): AsyncGenerator<number[]> {
  for (const batch of range(count)) yield range(size, batch * size);
  if (failure) throw failure;
}

test.each([
  { name: 'combines small batches', throttle: fullSpeed, count: 17, size: 10, groups: [80, 80, 10] },
  { name: 'does not combine full batches', throttle: fullSpeed, count: 2, size: 2_048, groups: [2_048, 2_048] },
  { name: 'does not combine batches on a busy site', throttle: busy, count: 3, size: 10, groups: [10, 10, 10] },
])('$name, and writes one group at a time in order', async ({ throttle, count, size, groups }) => {
  const written: (readonly number[])[] = [];
  await writeInGroups(batchesOf(count, size), throttle, async (group) => {
    expect(group[0]).toBe(written.flat().length);
    await nextTurn();
    written.push(group);
  });
  expect(written.map(({ length }) => length)).toEqual(groups);
  expect(written.flat()).toEqual(range(count * size));
});

test.each([1, 3])('stops when the first of %i writes fails', async (count) => {
  const write = vi.fn<() => Promise<void>>(() => Promise.reject(new Error('the disk is full')));
  await expect(writeInGroups(batchesOf(count, 1), busy, write)).rejects.toThrow('the disk is full');
  expect(write).toHaveBeenCalledOnce();
});

test('waits for the write in progress when reading fails', async () => {
  let isWritten = false;
  const write = async () => void (isWritten = await nextTurn(true));
  await expect(writeInGroups(batchesOf(1, 1, new Error('canceled')), busy, write)).rejects.toThrow('canceled');
  expect(isWritten).toBe(true);
});
