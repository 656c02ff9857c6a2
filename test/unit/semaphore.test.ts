import { expect, test } from 'vitest';
import { Semaphore } from '../../src/platform/semaphore.ts';

test('a semaphore limits concurrency, starts tasks in order, and releases the permits of failed tasks', async () => {
  const semaphore = new Semaphore(2);
  let running = 0;
  let runningMax = 0;
  const order: number[] = [];
  const work = Array.from({ length: 20 }, (_, n) =>
    semaphore.run(async () => {
      runningMax = Math.max(runningMax, ++running);
      order.push(n);
      await Promise.resolve();
      running--;
      if (n % 3 === 0) throw new Error('failed');
    }),
  );
  expect(semaphore.size).toBe(20);
  const outcomes = await Promise.allSettled(work);
  expect(outcomes.filter(({ status }) => status === 'rejected')).toHaveLength(7);
  expect(runningMax).toBe(2);
  expect(order).toEqual(order.toSorted((a, b) => a - b));
  expect(semaphore.size).toBe(0);
});

test('a semaphore is reusable after all tasks have finished', async () => {
  const semaphore = new Semaphore(2);
  const run = (text: string) => semaphore.run(async () => text);
  await run('first');
  await expect(semaphore.run(() => Promise.reject(new Error('failed')))).rejects.toThrow('failed');
  expect(await Promise.all([run('a'), run('b'), run('c')])).toEqual(['a', 'b', 'c']);
});
