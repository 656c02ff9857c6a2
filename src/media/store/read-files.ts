import { createHash } from 'node:crypto';
import { addAbortSignal, Readable } from 'node:stream';
import { variants } from '../image.ts';
import type { Variant } from '../image.ts';
import { toStoreError } from './file-store.ts';
import type { MediaKey, MediaStore } from './media-store.ts';

/** Files are read concurrently to hide S3's latency. */
const concurrency = 4;

interface ReadFile {
  readonly id: string;
  readonly variant: Variant;
  readonly key: MediaKey;
  /** Undefined if the file does not exist. */
  readonly found: { readonly content: readonly Buffer[]; readonly bytes: number; readonly sha256: string } | undefined;
}

/**
 * Yields the files of these images in order, holding only a few in memory.
 * @throws {MediaStoreUnavailable}
 */
export function readFiles(store: MediaStore, ids: Iterable<string>, signal: AbortSignal): AsyncIterable<ReadFile> {
  async function read(key: MediaKey): Promise<ReadFile['found']> {
    const file = await store.open(key);
    if (file === undefined) return undefined;
    const [content, sum] = [[] as Buffer[], createHash('sha256')];
    try {
      for await (const chunk of addAbortSignal(signal, file.body)) {
        content.push(chunk as Buffer);
        sum.update(chunk as Buffer);
      }
    } catch (cause) {
      signal.throwIfAborted();
      // The sweeper may have just deleted the file.
      if ((await store.get(key)) === undefined) return undefined;
      throw toStoreError(cause);
    }
    return { content, bytes: content.reduce((bytes, { length }) => bytes + length, 0), sha256: sum.digest('hex') };
  }

  return Readable.from(ids)
    .flatMap((id: string) => variants.map((variant) => ({ id, variant, key: `${id}.${variant}` })))
    .map(async (file: Omit<ReadFile, 'found'>) => ({ ...file, found: await read(file.key) }), { concurrency });
}
