import { createReadStream } from 'node:fs';
import { access, mkdir, open, opendir, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { playableSignatureBytes, playableTypeOf } from '../clips/playable.ts';
import { checkKey, isMediaKey, MediaStoreUnavailable, type MediaKey, type MediaStore, type StoredFile } from './media-store.ts';

/**
 * Stores media in a folder, which gateways can share. Files go into subfolders named after the first two characters of the key. The source
 * of `put` must be on the same file system.
 */
export async function openFileStore(folder: string): Promise<MediaStore> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  return fileStoreAt(folder);
}

export const storedPath = (folder: string, key: MediaKey): string => join(folder, key.slice(0, 2), checkKey(key));

/** Does not create the folder. */
export function fileStoreAt(folder: string): MediaStore {
  const pathOf = (key: MediaKey): string => storedPath(folder, key);

  /** A missing file returns undefined. A missing root folder, such as an unmounted disk, is an error because the file may still exist. */
  async function ignoreMissingFile(cause: unknown): Promise<undefined> {
    if ((cause as NodeJS.ErrnoException).code !== 'ENOENT') throw toStoreError(cause);
    await access(folder).catch((error: unknown) => {
      throw toStoreError(error);
    });
  }

  async function get(key: MediaKey): Promise<StoredFile | undefined> {
    const path = pathOf(key);
    try {
      const [{ size: bytes }, type] = await Promise.all([stat(path), detectFileType(path)]);
      return { bytes, type, read: (range) => createReadStream(path, range) };
    } catch (cause) {
      return ignoreMissingFile(cause);
    }
  }

  return {
    async put(key, path) {
      const target = pathOf(key);
      try {
        await syncPath(path);
        await mkdir(dirname(target), { mode: 0o700 }).catch((cause: NodeJS.ErrnoException) => {
          if (cause.code !== 'EEXIST') throw cause;
        });
        await rename(path, target);
        // Always sync the root too, because another process may have just created the subfolder.
        await Promise.all([syncPath(dirname(target)), syncPath(folder)]);
      } catch (cause) {
        throw toStoreError(cause);
      }
    },
    get,
    async open(key) {
      const file = await get(key);
      return file && { bytes: file.bytes, type: file.type, body: file.read() };
    },
    async delete(key) {
      await rm(pathOf(key)).catch(ignoreMissingFile);
    },
    async *list() {
      try {
        for await (const { name, parentPath } of await opendir(folder, { recursive: true })) {
          if (!isMediaKey(name)) continue;
          const found = await stat(join(parentPath, name)).catch(ignoreMissingFile);
          if (found) yield { key: name, bytes: found.size };
        }
      } catch (cause) {
        throw toStoreError(cause);
      }
    },
  };
}

/** Detects the type from the magic bytes, so no separate metadata is needed. */
export async function detectFileType(path: string): Promise<StoredFile['type']> {
  const file = await open(path);
  try {
    const { buffer } = await file.read(Buffer.alloc(playableSignatureBytes), 0, playableSignatureBytes, 0);
    return playableTypeOf(buffer) ?? (buffer.toString('latin1', 0, 4) === 'RIFF' ? 'image/webp' : 'image/jpeg');
  } finally {
    await file.close();
  }
}

export function toStoreError(cause: unknown): MediaStoreUnavailable {
  if (cause instanceof MediaStoreUnavailable) return cause;
  const { code, message } = cause as NodeJS.ErrnoException;
  return new MediaStoreUnavailable(code === 'ENOSPC' || code === 'EDQUOT' ? 'the media disk is full' : message, { cause });
}
