import { createHash } from 'node:crypto';
import { addAbortSignal, Readable } from 'node:stream';
import { variants } from '../image.ts';
import type { Variant } from '../image.ts';
import { diskFailure } from './file-store.ts';
import type { MediaKey, MediaStore } from './media-store.ts';

/** Files under way at once: S3 takes its time for each. */
const concurrency = 4;

interface ReadFile {
  readonly id: string;
  readonly variant: Variant;
  readonly key: MediaKey;
  /** Undefined where there is no such file. */
  readonly found: { readonly content: readonly Buffer[]; readonly bytes: number; readonly sha256: string } | undefined;
}

/** The files of these pictures, in their order. Only a few are in memory at a time. @throws {MediaStoreUnavailable} */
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
      // The sweeper may have been quicker.
      if ((await store.get(key)) === undefined) return undefined;
      throw diskFailure(cause);
    }
    return { content, bytes: content.reduce((bytes, { length }) => bytes + length, 0), sha256: sum.digest('hex') };
  }

  return Readable.from(ids)
    .flatMap((id: string) => variants.map((variant) => ({ id, variant, key: `${id}.${variant}` })))
    .map(async (file: Omit<ReadFile, 'found'>) => ({ ...file, found: await read(file.key) }), { concurrency });
}
