import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { LRUCache } from 'lru-cache';
import { MediaRefused } from './picture.ts';
import { diskFailure } from './store/in-files.ts';
import type { MediaKey, MediaStore, OpenedFile, StoredFile } from './store/media-store.ts';

/** Previews and faces stay in memory: many ask for the same few. */
const rememberedBytes = 16 * 2 ** 20;
const rememberedFileBytesMax = 128 * 2 ** 10;

interface FileAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | number>>;
  readonly body?: Buffer | Readable;
}
type CachedFile = Omit<StoredFile, 'read'> & { readonly content: Buffer };

/** Answers GET and HEAD for a file, to whoever may have it. Its function throws `MediaRefused` and `MediaStoreUnavailable`. */
export function createFileServer(store: () => MediaStore) {
  const remembered = new LRUCache<MediaKey, CachedFile>({ maxSize: rememberedBytes, sizeCalculation: ({ bytes }) => bytes + 1_024 });

  async function find(key: MediaKey, wantsWholeFile: boolean): Promise<CachedFile | OpenedFile | StoredFile> {
    const file = await (wantsWholeFile ? store().open(key) : store().get(key));
    if (file === undefined) throw new MediaRefused('media-not-found');
    if (!('body' in file) || file.bytes > rememberedFileBytesMax) return file;
    const cached = { bytes: file.bytes, type: file.type, content: await buffer(file.body).catch(unreadable) };
    remembered.set(key, cached);
    return cached;
  }

  return async (key: MediaKey, { method, headers: asked }: IncomingMessage, caches: 'public' | 'private'): Promise<FileAnswer> => {
    const etag = `"${key}"`;
    const always = {
      etag,
      'cache-control': `${caches}, max-age=86400, immutable`,
      'content-security-policy': "default-src 'none'; sandbox",
    };
    if (asked['if-none-match']?.includes(etag)) return { status: 304, headers: always };
    const file = remembered.get(key) ?? (await find(key, method === 'GET' && asked.range === undefined));
    const range = (asked['if-range'] ?? etag) === etag ? parseRange(asked.range ?? '', file.bytes) : undefined;
    if (range && range.start > range.end) return { status: 416, headers: { 'content-range': `bytes */${file.bytes}` } };

    const { start, end } = range ?? { start: 0, end: file.bytes - 1 };
    const status = range ? 206 : 200;
    const headers = {
      ...always,
      'accept-ranges': 'bytes',
      'content-type': file.type,
      'content-length': end - start + 1,
      ...(range && { 'content-range': `bytes ${start}-${end}/${file.bytes}` }),
    };
    if (method === 'HEAD') return { status, headers };
    if ('content' in file) return { status, headers, body: file.content.subarray(start, end + 1) };
    const body = 'body' in file ? file.body : file.read(range);
    // Until the first bytes are here, a failure can still have its own status.
    await once(body, 'readable').catch(unreadable);
    return { status, headers, body };
  };
}

/** Undefined for all but a single range: HTTP lets a server answer those with the whole file. */
function parseRange(header: string, bytes: number) {
  const [, first, last] = /^bytes=(\d*)-(\d*)$/.exec(header) ?? [];
  if (first) return { start: Number(first), end: Math.min(bytes - 1, last ? Number(last) : bytes) };
  return last ? { start: Math.max(0, bytes - Number(last)), end: bytes - 1 } : undefined;
}

function unreadable(cause: unknown): never {
  throw diskFailure(cause);
}
