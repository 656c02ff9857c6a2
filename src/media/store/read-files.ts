import { addAbortSignal, Readable } from 'node:stream';
import { variants, type Variant } from '../image.ts';
import { toStoreError } from './file-store.ts';
import { bufferedFileBytesMax, MediaStoreUnavailable, type MediaKey, type MediaStore } from './media-store.ts';
import { digestOf, type Digest } from '../digest.ts';

/** Files are read concurrently to hide S3's latency. */
const concurrency = 4;

interface ReadFile {
  readonly id: string;
  readonly variant: Variant;
  readonly key: MediaKey;
  /** Undefined if the file does not exist. */
  readonly found: (Digest & { readonly content: Iterable<Buffer> | AsyncIterable<Buffer> }) | undefined;
}

/**
 * Yields the files of these images in order, holding only a few small ones in memory. The `content` of a large file is read again.
 * @throws {MediaStoreUnavailable}
 */
export function readFiles(store: MediaStore, ids: Iterable<string>, signal: AbortSignal): AsyncIterable<ReadFile> {
  async function read(key: MediaKey): Promise<ReadFile['found']> {
    const file = await store.open(key);
    if (file === undefined) return undefined;
    try {
      const body = addAbortSignal(signal, file.body);
      if (file.bytes > bufferedFileBytesMax) return { ...(await digestOf(body)), content: readAgain(key) };
      const content = (await body.toArray()) as Buffer[];
      return { ...(await digestOf(content)), content };
    } catch (cause) {
      signal.throwIfAborted();
      // The sweeper may have just deleted the file.
      if ((await store.get(key)) === undefined) return undefined;
      throw toStoreError(cause);
    }
  }

  async function* readAgain(key: MediaKey): AsyncGenerator<Buffer> {
    const file = await store.open(key);
    if (file === undefined) throw new MediaStoreUnavailable(`${key} was deleted while it was being copied; try again`);
    yield* addAbortSignal(signal, file.body);
  }

  return Readable.from(ids)
    .flatMap((id: string) => variants.map((variant) => ({ id, variant, key: `${id}.${variant}` })))
    .map(async (file: Omit<ReadFile, 'found'>) => ({ ...file, found: await read(file.key) }), { concurrency });
}
