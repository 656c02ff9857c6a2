import type { Readable } from 'node:stream';

/** Stores immutable files by key. */
export interface MediaStore {
  /**
   * Moves the file at `path` into the store. The write is atomic, and durable once this resolves.
   * @throws {MediaStoreUnavailable}
   */
  put(key: MediaKey, path: string): Promise<void>;
  /**
   * Returns undefined if the file does not exist.
   * @throws {MediaStoreUnavailable}
   */
  get(key: MediaKey): Promise<StoredFile | undefined>;
  /**
   * Like `get` followed by `read`, in one request. You must consume or destroy the body.
   * @throws {MediaStoreUnavailable}
   */
  open(key: MediaKey): Promise<OpenedFile | undefined>;
  /**
   * Succeeds if the file does not exist.
   * @throws {MediaStoreUnavailable}
   */
  delete(key: MediaKey): Promise<void>;
  /**
   * Erases what a bucket with versioning still keeps of the deleted or replaced files that `isWanted` accepts.
   * @throws {MediaStoreUnavailable} if any of it may remain.
   */
  eraseOldVersions?(isWanted: (key: MediaKey) => Promise<boolean>): Promise<void>;
  /**
   * All files, in any order.
   * @throws {MediaStoreUnavailable}
   */
  list(): AsyncIterable<{ readonly key: MediaKey; readonly bytes: number }>;
}

/** An image id and a variant. */
export type MediaKey = `${string}.${'original' | 'small'}`;

/** The content types of stored files. Uploads have one of the first four. */
export const fileExtensions = {
  'image/jpeg': 'jpg',
  'image/webp': 'webp',
  'video/mp4': 'mp4',
  'audio/mp4': 'm4a',
  'video/webm': 'webm',
  'video/ogg': 'ogv',
  'audio/ogg': 'ogg',
  'audio/flac': 'flac',
  'audio/wav': 'wav',
  'audio/aac': 'aac',
  'audio/mpeg': 'mp3',
} as const;

/** Larger files are always streamed. */
export const bufferedFileBytesMax = 8 * 2 ** 20;

export interface StoredFile {
  readonly bytes: number;
  readonly type: keyof typeof fileExtensions;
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

/** Marks a store as used by a long operation such as a backup, which waits out an outage that an HTTP request would not. */
export interface LongOperation {
  readonly signal?: AbortSignal;
  /** The operation wants to learn of an outage at once, and tries again later. */
  readonly retriesItself?: boolean;
  /** Called when a request to the bucket at `url` has failed for the first time, and will be repeated. */
  readonly onRetry?: (url: string, failure: Error) => void;
}

/** The store is unreachable or full. Callers may retry. */
export class MediaStoreUnavailable extends Error {
  readonly code = 'MEDIA_STORE_UNAVAILABLE';
  override readonly name = 'MediaStoreUnavailable';
}

const keyPattern = /^[\w-]{2,64}\.(?:original|small)$/;

export function isMediaKey(text: string): text is MediaKey {
  return keyPattern.test(text);
}

/**
 * Keys become part of a path, so they must be validated.
 * @throws {TypeError}
 */
export function checkKey(key: MediaKey): MediaKey {
  if (!isMediaKey(key)) throw new TypeError(`${JSON.stringify(key)} is not a valid media key`);
  return key;
}
