import { open } from 'node:fs/promises';
import type { IncomingHttpHeaders } from 'node:http';
import { dirname } from 'node:path';
import { limits } from '../../../../config/limits.ts';
import { MediaError } from '../../../../media/image.ts';
import { requireSpace } from '../../../../media/save-upload.ts';
import { toStoreError } from '../../../../media/store/file-store.ts';
import type { FederationClient } from '../../protocol/client.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';

/** Streams files from other servers to disk. The methods throw `FetchFailed` and `MediaStoreUnavailable`. */
export interface FileFetcher {
  /**
   * Returns the size of the file.
   * @throws {MediaError} `media-file-too-large`
   */
  fetchFile(url: string, path: string, bounds: Bounds): Promise<number>;
  /** Writes a part of the file at its own offset, and returns the size of the whole file if the server states it. */
  fetchPart(url: string, path: string, offset: number): Promise<number | undefined>;
}

interface Bounds {
  readonly bytesMax: number;
  readonly timeoutMs: number;
}

interface Transfer extends Bounds {
  readonly offset: number;
  readonly headers: Readonly<Record<string, string>>;
  /** Called before each chunk is written. Throwing ends the transfer. */
  check(headers: IncomingHttpHeaders, bytes: number): void;
}

const spaceCheckBytes = 8 * 2 ** 20;

export function createFileFetcher(client: FederationClient, allowsHost: (host: string) => boolean): FileFetcher {
  async function transfer(url: string, path: string, { offset, headers: requestHeaders, check, ...bounds }: Transfer) {
    const file = await open(path, offset === 0 ? 'w' : 'r+', 0o600).catch(throwStoreError);
    let [bytes, checkedBytes, headers] = [0, 0, {} as IncomingHttpHeaders];
    let error: unknown;
    async function write(chunk: Buffer): Promise<void> {
      check(headers, bytes + chunk.length);
      if (bytes - checkedBytes >= spaceCheckBytes) {
        checkedBytes = bytes;
        await requireSpace(dirname(path));
      }
      const { bytesWritten } = await file.write(chunk, 0, chunk.length, offset + bytes).catch(throwStoreError);
      if (bytesWritten < chunk.length) throwStoreError({ code: 'ENOSPC' });
      bytes += bytesWritten;
    }
    await client
      .get(url, {
        ...bounds,
        allowsHost,
        headers: () => ({ accept: 'image/*, */*;q=0.5', 'accept-encoding': 'identity', ...requestHeaders }),
        onHeaders: (_, received) => void (headers = received),
        // The client would report only that the response is incomplete.
        onChunk: (chunk) => write(chunk).catch((cause: unknown) => Promise.reject((error = cause))),
      })
      .catch((cause: unknown) => void (error ??= cause));
    await file.close();
    return { bytes, headers, error };
  }

  return {
    async fetchFile(url, path, bounds) {
      function check(headers: IncomingHttpHeaders, bytes: number): void {
        if (Math.max(bytes, Number(headers['content-length'] ?? 0)) > bounds.bytesMax) throw new MediaError('media-file-too-large');
      }
      const { bytes, error } = await transfer(url, path, { ...bounds, offset: 0, headers: {}, check });
      if (error) throw error;
      return bytes;
    },

    async fetchPart(url, path, offset) {
      function check({ 'content-range': range = 'bytes 0-' }: IncomingHttpHeaders): void {
        if (!range.startsWith(`bytes ${offset}-`)) throw new FetchFailed('refused', 'the server does not support ranges');
      }
      const bounds = { bytesMax: limits.remoteClipPartBytes, timeoutMs: limits.remoteMediaTimeoutMs };
      const range = `bytes=${offset}-${offset + bounds.bytesMax - 1}`;
      const { bytes, headers, error } = await transfer(url, path, { ...bounds, offset, headers: { range }, check });
      // The client regards anything but a whole file as a failure.
      if (error && !(bytes > 0 && error instanceof FetchFailed)) throw error;
      return Number(headers['content-range']?.split('/')[1] ?? headers['content-length']) || undefined;
    },
  };
}

function throwStoreError(cause: unknown): never {
  throw toStoreError(cause);
}
