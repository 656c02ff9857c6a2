import { expect, it } from 'vitest';
import { createInFlight } from '../../src/platform/in-flight.ts';

function deferred() {
  let succeed!: () => void;
  let fail!: (error: Error) => void;
  const promise = new Promise<void>((resolve, reject) => ([succeed, fail] = [resolve, reject]));
  return { promise, succeed, fail };
}

it('drained() waits for all tasks to settle, including those added while waiting', async () => {
  const work = createInFlight();
  await work.drained();
  const [first, second, third] = [deferred(), deferred(), deferred()];
  const seen: string[] = [];
  const failing = work.add(second.promise);
  expect(work.add(first.promise)).toBe(first.promise);
  const ended = work.drained().then(() => seen.push('ended'));
  first.succeed();
  await first.promise;
  const added = work.add(third.promise);
  second.fail(new Error('failed'));
  await expect(failing).rejects.toThrow('failed');
  expect([work.count, seen]).toEqual([1, []]);
  third.succeed();
  await Promise.all([added, ended]);
  expect([work.count, seen]).toEqual([0, ['ended']]);
});
