import type { Readable } from 'node:stream';
import type { Clock } from '../../platform/clock.ts';

/** The number of events buffered for each reader. It is enough for a batch that amortizes the cost of a transaction. */
export const eventsBufferedMax = 1_024;

export interface ChunkOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal | undefined;
  readonly idleMs: number;
  /** Called after one to two times `idleMs` without data. It may throw to end the iteration. */
  readonly onIdle: () => Promise<void>;
}

/**
 * Repeatedly yields all objects that a stream has buffered, so a slow reader gets large chunks and a fast reader gets small ones.
 * Returns when the stream ends or the signal aborts. If the stream fails, yields the objects received so far and then throws.
 */
export async function* readChunks<Item>(source: Readable, options: ChunkOptions): AsyncGenerator<Item[]> {
  const { signal } = options;
  let failure: { readonly error: unknown } | undefined;
  let ended = false;
  let wake = () => {};
  /** Identifies the current wait for data. Undefined while the reader is busy, because that time does not count as idle. */
  let wait: object | undefined;
  const finished = new AbortController();

  const onReadable = () => wake();
  const onEnd = () => {
    ended = true;
    wake();
  };
  const onError = (error: unknown) => {
    failure ??= { error };
    wake();
  };
  // This listener is never removed, because an unhandled error after the iteration has ended would crash the process.
  source.on('error', onError);
  source.on('readable', onReadable);
  source.on('end', onEnd);
  source.on('close', onEnd);
  signal?.addEventListener('abort', onReadable);
  watchIdle(() => wait, options, finished.signal).catch(onError);
  try {
    while (!signal?.aborted) {
      const items = takeReady<Item>(source);
      if (items.length > 0) {
        yield items;
        continue;
      }
      if (failure) throw failure.error;
      if (ended) return;
      await new Promise<void>((resolve) => (wait = wake = resolve));
      wait = undefined;
    }
  } finally {
    finished.abort();
    signal?.removeEventListener('abort', onReadable);
    source.off('readable', onReadable);
    source.off('end', onEnd);
    source.off('close', onEnd);
  }
}

/** Uses one timer for all waits, since most are short. The stream is idle if two consecutive checks see the same wait. */
async function watchIdle(wait: () => object | undefined, { clock, idleMs, onIdle }: ChunkOptions, finished: AbortSignal) {
  let previous: object | undefined;
  while (!finished.aborted) {
    await clock.sleep(idleMs, finished);
    const current = wait();
    if (current !== undefined && current === previous && !finished.aborted) await onIdle();
    previous = current;
  }
}

function takeReady<Item>(source: Readable): Item[] {
  const items: Item[] = [];
  while (items.length < eventsBufferedMax) {
    const item = source.read() as Item | null;
    if (item === null) break;
    items.push(item);
  }
  return items;
}

/** Returns the last item, or undefined if there is none. */
export async function readLast<Item>(chunks: AsyncIterable<readonly Item[]>): Promise<Item | undefined> {
  let last: Item | undefined;
  for await (const chunk of chunks) last = chunk.at(-1) ?? last;
  return last;
}
