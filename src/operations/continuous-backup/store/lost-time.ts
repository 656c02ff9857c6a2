import { AsyncLocalStorage } from 'node:async_hooks';
import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';

/** The time that a task has spent waiting for a destination that failed or was silent. */
export interface LostTime {
  ms: number;
}

/** Tasks share one store and run at the same time, so only the asynchronous context tells whose request it is. */
const current = new AsyncLocalStorage<LostTime>();

export const countLostTime = <T>(lost: LostTime, task: () => Promise<T>): Promise<T> => current.run(lost, task);

/** A request that succeeds after a timeout has waited for a silent destination too. */
export async function timeRequest<T>(clock: Clock, request: () => Promise<T>): Promise<T> {
  const [lost, startedMs] = [current.getStore(), clock.monotonicMs()];
  let hasFailed = true;
  try {
    const result = await request();
    hasFailed = false;
    return result;
  } finally {
    const ms = clock.monotonicMs() - startedMs;
    if (lost && (hasFailed || ms >= limits.mediaStoreMs)) lost.ms += ms;
  }
}

/** Times the wait for each item, without the work that the caller does between them. */
export async function* timeItems<T>(clock: Clock, items: AsyncIterable<T>): AsyncGenerator<T> {
  const iterator = items[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = await timeRequest(clock, () => iterator.next());
      if (next.done) return;
      yield next.value;
    }
  } finally {
    await iterator.return?.();
  }
}
