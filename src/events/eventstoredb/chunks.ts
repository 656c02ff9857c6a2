import type { Readable } from 'node:stream';
import type { Clock } from '../../platform/clock.ts';

/** Events that wait in memory between EventStoreDB and one reader: enough for a batch that is worth a transaction. */
export const eventsBufferedMax = 1_024;

export interface ChunkOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal | undefined;
  readonly silenceMs: number;
  /** Called when nothing came for `silenceMs`, or up to twice as long. It may throw to end the iteration. */
  readonly onSilence: () => Promise<void>;
}

/**
 * Yields all objects that a stream has ready, and waits for more: a slow reader gets large chunks, a fast one small ones.
 * Returns when the stream ends or the signal aborts. If the stream fails, yields what came before, and throws.
 */
export async function* chunksOf<Item>(source: Readable, options: ChunkOptions): AsyncGenerator<Item[]> {
  const { signal } = options;
  let failure: { readonly error: unknown } | undefined;
  let ended = false;
  let wake = () => {};
  /** Stands for the wait for more. Undefined while the reader is busy, which is no silence. */
  let wait: object | undefined;
  const left = new AbortController();

  const onReadable = () => wake();
  const onEnd = () => {
    ended = true;
    wake();
  };
  const onError = (error: unknown) => {
    failure ??= { error };
    wake();
  };
  // Never removed: an error that comes after the reader has left must not end the process.
  source.on('error', onError);
  source.on('readable', onReadable);
  source.on('end', onEnd);
  source.on('close', onEnd);
  signal?.addEventListener('abort', onReadable);
  watchSilence(() => wait, options, left.signal).catch(onError);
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
    left.abort();
    signal?.removeEventListener('abort', onReadable);
    source.off('readable', onReadable);
    source.off('end', onEnd);
    source.off('close', onEnd);
  }
}

/** One timer for all waits, most of which are short: nothing came when one wait lasts from one look to the next. */
async function watchSilence(wait: () => object | undefined, { clock, silenceMs, onSilence }: ChunkOptions, left: AbortSignal) {
  let before: object | undefined;
  while (!left.aborted) {
    await clock.sleep(silenceMs, left);
    const now = wait();
    if (now !== undefined && now === before && !left.aborted) await onSilence();
    before = now;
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

/** The last of all items, or undefined when there is none. */
export async function lastOf<Item>(chunks: AsyncIterable<readonly Item[]>): Promise<Item | undefined> {
  let last: Item | undefined;
  for await (const chunk of chunks) last = chunk.at(-1) ?? last;
  return last;
}
