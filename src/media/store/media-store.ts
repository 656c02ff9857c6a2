import type { Readable } from 'node:stream';

/** Keeps files that never change. What they show is not its business. */
export interface MediaStore {
  /** Takes the file at `path` away from there. It is on disk when this resolves, and nobody sees a part of it before. @throws {MediaStoreUnavailable} */
  put(key: MediaKey, path: string): Promise<void>;
  /** Undefined where there is no such file. @throws {MediaStoreUnavailable} */
  get(key: MediaKey): Promise<StoredFile | undefined>;
  /** Like `get` followed by `read`, in one request. You must consume or destroy the body. @throws {MediaStoreUnavailable} */
  open(key: MediaKey): Promise<OpenedFile | undefined>;
  /** A file that is not there is deleted already. @throws {MediaStoreUnavailable} */
  delete(key: MediaKey): Promise<void>;
  /** All files, in any order. @throws {MediaStoreUnavailable} */
  list(): AsyncIterable<{ readonly key: MediaKey; readonly bytes: number }>;
}

/** A name in base64url, and what the file is of it. */
export type MediaKey = `${string}.${'original' | 'small'}`;

export interface StoredFile {
  readonly bytes: number;
  readonly type: 'image/jpeg' | 'image/webp';
  read(range?: ByteRange): Readable;
}

export interface OpenedFile extends Omit<StoredFile, 'read'> {
  readonly body: Readable;
}

/** Both ends are inclusive. */
export interface ByteRange {
  readonly start: number;
  readonly end: number;
}

/** Marks a store as used by a long job such as a backup, which waits out an outage that an HTTP request would not. */
export interface StoreJob {
  readonly signal?: AbortSignal;
}

/** The store cannot be reached, or has no room. Callers may try again. */
export class MediaStoreUnavailable extends Error {
  readonly code = 'MEDIA_STORE_UNAVAILABLE';
  override readonly name = 'MediaStoreUnavailable';
}

const keyPattern = /^[\w-]{2,64}\.(?:original|small)$/;

export function isMediaKey(text: string): text is MediaKey {
  return keyPattern.test(text);
}

/** A key becomes a part of a path. @throws {TypeError} */
export function checkKey(key: MediaKey): MediaKey {
  if (!isMediaKey(key)) throw new TypeError(`${JSON.stringify(key)} is no key of a file`);
  return key;
}

/** Four bytes are enough. */
export function typeOfContent(content: Buffer): StoredFile['type'] {
  return content.toString('latin1', 0, 4) === 'RIFF' ? 'image/webp' : 'image/jpeg';
}
