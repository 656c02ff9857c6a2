import type { StreamedContent } from '../../../media/store/content.ts';

/** Files in a directory or a bucket. Names are relative paths. Every method throws if the store is unavailable. */
export interface BackupStore {
  /**
   * The file appears whole or not at all, and is durable once this resolves. Streamed content that differs from its digest is refused.
   * @throws {FileLocked}
   */
  put(name: string, content: Buffer | StreamedContent): Promise<void>;
  /**
   * Returns undefined if the file does not exist. You must iterate over the result. It ends early where a disk is damaged, which the
   * file's checksum then shows.
   * @throws {UnreadableFile}
   */
  open(name: string): Promise<AsyncIterable<Buffer> | undefined>;
  /** The files whose names begin with `start`, in any order. */
  list(start: string): AsyncIterable<string>;
  /** Like `list`, but slower in a directory. */
  listSizes(start: string): AsyncIterable<readonly [name: string, bytes: number]>;
  /** The folders at the top. */
  listFolders(): AsyncIterable<string>;
  /**
   * Succeeds if the file does not exist. Returns false if a bucket keeps its content as an old version.
   * @throws {FileLocked}
   */
  delete(name: string): Promise<boolean>;
  /** Erases what a bucket with versioning still keeps of deleted or replaced files. Throws if any of it may remain. */
  eraseOldVersions?(): Promise<void>;
}

/** The store has refused a file, or has not answered. The file itself may be sound. */
export class UnreadableFile extends Error {
  override readonly name = 'UnreadableFile';

  constructor(file: string, cause: unknown) {
    super(`${file} cannot be read: ${(cause as Error).message}`, { cause });
  }
}

export function ifUnreadable(error: unknown): undefined {
  if (!(error instanceof UnreadableFile)) throw error;
}

/** The bucket has refused to replace or delete a file. */
export class FileLocked extends Error {
  override readonly name = 'FileLocked';
}

/** A killed writer may leave half a file here. */
export const temporaryFolder = 'tmp/';

export async function readWhole(store: BackupStore, name: string): Promise<Buffer | undefined> {
  const content = await store.open(name);
  return content && Buffer.concat(await Array.fromAsync(content));
}

export async function deleteAll(store: BackupStore, start: string): Promise<void> {
  for (const name of await Array.fromAsync(store.list(start))) await store.delete(name);
}
