import { StarlingError } from './error.ts';
import { bufferedEventsMax } from './limits.ts';
import { onAbort, type Signals } from './signals.ts';
import type { Subscriber } from './subscribe.ts';
import type { SubscribeOptions, Subscription } from './types.ts';

/** Resets are queued with the events, so that the application handles both in order. */
const reset = Symbol('reset');

/** Starts a subscription, and buffers its events for an async iterator. */
export function iterate<Data>(
  run: (subscriber: Subscriber<Data>) => Promise<void>,
  options: SubscribeOptions,
  closed: Signals,
): Subscription<Data> {
  const stopped = new AbortController();
  const stopListening = onAbort([options.signal, ...closed], () => stopped.abort());
  const queue: (Data | typeof reset)[] = [];
  let hasEnded = false;
  let wakeReader: (() => void) | undefined;
  const paused: (() => void)[] = [];
  let onStarted: () => void;
  const started = new Promise<void>((resolve) => (onStarted = resolve));

  function enqueue(item: Data | typeof reset): void {
    if (item !== reset || queue.at(-1) !== reset) queue.push(item);
    wakeReader?.();
  }

  const ended = run({
    ...options,
    signal: stopped.signal,
    onNext(data) {
      enqueue(data);
      if (queue.length >= bufferedEventsMax) return new Promise((resolve) => paused.push(resolve));
    },
    onReset: options.onReset && (() => enqueue(reset)),
    onConnectionChange(isConnected) {
      if (isConnected) onStarted();
      options.onConnectionChange?.(isConnected);
    },
  }).finally(() => {
    hasEnded = true;
    stopListening();
    wakeReader?.();
  });

  const ready = Promise.race([
    started,
    ended.then(() => Promise.reject(new StarlingError('CLOSED', 'The subscription was closed before it started.'))),
  ]);
  // Most callers never await `ready`, and get the error from the iterator.
  ready.catch(() => undefined);

  async function* read(): AsyncGenerator<Data, undefined> {
    try {
      while (!stopped.signal.aborted) {
        const item = queue.shift();
        if (queue.length === 0) for (const resume of paused.splice(0)) resume();
        if (item === reset) await options.onReset!();
        else if (item !== undefined) yield item;
        else if (hasEnded) return void (await ended);
        else await new Promise<void>((resolve) => (wakeReader = resolve));
      }
    } finally {
      stopped.abort();
    }
  }

  const reader = read();
  return {
    ready,
    next: () => reader.next(),
    // A generator's own `return` would wait for a pending `next`, and skip the cleanup if the generator has not started.
    return() {
      stopped.abort();
      return reader.return(undefined);
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}
