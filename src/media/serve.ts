import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { LRUCache } from 'lru-cache';
import { MediaError } from './image.ts';
import { toStoreError } from './store/file-store.ts';
import type { MediaKey, MediaStore, OpenedFile, StoredFile } from './store/media-store.ts';
import { scaledCacheSize } from '../platform/machine-memory.ts';
import { digestOf } from './digest.ts';

/** Small files such as previews and avatars are cached in memory, because a few of them get most requests. */
const cacheBytesMax = 16 * 2 ** 20;
const cachedFileBytesMax = 128 * 2 ** 10;

interface FileResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | number>>;
  readonly body?: Buffer | Readable;
}
type CachedFile = Omit<StoredFile, 'read'> & { readonly content: Buffer; readonly isDamaged?: true };

/** Returns false if the file is damaged. `found` is undefined for a missing file, and has no checksum for one that is streamed. */
export type CheckFile = (key: MediaKey, found: { readonly bytes: number; readonly sha256?: string } | undefined) => Promise<boolean>;

/**
 * Serves GET and HEAD requests for a file. The caller must check access first. The handler throws `MediaError` and
 * `MediaStoreUnavailable`.
 */
export function createFileServer(store: () => MediaStore, check?: CheckFile) {
  const cache = new LRUCache<MediaKey, CachedFile>({
    maxSize: scaledCacheSize(cacheBytesMax),
    sizeCalculation: ({ bytes }) => bytes + 1_024,
  });

  async function find(key: MediaKey, wantsWholeFile: boolean): Promise<CachedFile | OpenedFile | StoredFile> {
    const file = await (wantsWholeFile ? store().open(key) : store().get(key));
    if (file === undefined || !('body' in file) || file.bytes > cachedFileBytesMax) {
      // This is not awaited, because nothing would handle an error of the open body in the meantime.
      void check?.(key, file);
      if (file === undefined) throw new MediaError('media-not-found');
      return file;
    }
    const cached = { bytes: file.bytes, type: file.type, content: await buffer(file.body).catch(unreadable) };
    if (check && !(await check(key, await digestOf([cached.content])))) return { ...cached, isDamaged: true };
    cache.set(key, cached);
    return cached;
  }

  return async (
    key: MediaKey,
    { method, headers: requestHeaders }: IncomingMessage,
    cacheScope: 'public' | 'private',
  ): Promise<FileResponse> => {
    const etag = `"${key}"`;
    const commonHeaders = {
      etag,
      'cache-control': `${cacheScope}, max-age=86400, immutable`,
      'content-security-policy': "default-src 'none'; sandbox",
    };
    if (requestHeaders['if-none-match']?.includes(etag)) return { status: 304, headers: commonHeaders };
    const file = cache.get(key) ?? (await find(key, method === 'GET' && requestHeaders.range === undefined));
    const range = (requestHeaders['if-range'] ?? etag) === etag ? parseRange(requestHeaders.range ?? '', file.bytes) : undefined;
    if (range && range.start > range.end) return { status: 416, headers: { 'content-range': `bytes */${file.bytes}` } };

    const { start, end } = range ?? { start: 0, end: file.bytes - 1 };
    const status = range ? 206 : 200;
    const headers = {
      ...commonHeaders,
      // A browser that opens the URL in a tab creates a player, which must be allowed to load the file.
      ...(!file.type.startsWith('image/') && {
        'content-security-policy': "default-src 'none'; media-src 'self'; sandbox allow-same-origin",
      }),
      // No cache may keep a damaged file beyond its repair.
      ...('isDamaged' in file && { 'cache-control': 'no-store' }),
      'accept-ranges': 'bytes',
      'content-type': file.type,
      'content-length': end - start + 1,
      ...(range && { 'content-range': `bytes ${start}-${end}/${file.bytes}` }),
    };
    if (method === 'HEAD') return { status, headers };
    if ('content' in file) return { status, headers, body: file.content.subarray(start, end + 1) };
    const body = 'body' in file ? file.body : file.read(range);
    // Wait for the first bytes, so that a read failure can still produce an error status.
    await once(body, 'readable').catch(unreadable);
    return { status, headers, body };
  };
}

/** Returns undefined for anything but a single range. HTTP allows responding to such requests with the whole file. */
function parseRange(header: string, bytes: number) {
  const [, first, last] = /^bytes=(\d*)-(\d*)$/.exec(header) ?? [];
  if (first) return { start: Number(first), end: Math.min(bytes - 1, last ? Number(last) : bytes) };
  return last ? { start: Math.max(0, bytes - Number(last)), end: bytes - 1 } : undefined;
}

function unreadable(cause: unknown): never {
  throw toStoreError(cause);
}
