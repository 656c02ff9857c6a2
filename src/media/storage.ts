import { mkdir, mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Clock } from '../platform/clock.ts';
import { freeBytes } from '../platform/disk/disk-space.ts';
import { exists } from '../platform/disk/exists.ts';
import { limits } from '../config/limits.ts';
import type { StoreAddress } from '../config/addresses/media-store.ts';
import { toStoreError, fileStoreAt, openFileStore } from './store/file-store.ts';
import { openS3Store } from './store/s3-store.ts';
import { MediaStoreUnavailable, type MediaStore, type LongOperation } from './store/media-store.ts';

/** Longer than any upload takes. Newer folders may still be in use by another gateway. */
const abandonedMs = 3_600_000;
const prefix = 'starling-upload-';

/** A media store, plus temporary space for uploads. */
export interface Storage {
  readonly address: StoreAddress;
  readonly store: MediaStore;
  /**
   * Runs `work` with an empty temporary folder.
   * @throws {MediaStoreUnavailable}
   */
  withFolder<T>(work: (folder: string) => Promise<T>): Promise<T>;
  /** Removes temporary folders left behind by killed processes. */
  removeAbandoned(): Promise<void>;
}

export async function openStorage(address: StoreAddress, clock: Clock, operation?: LongOperation): Promise<Storage> {
  const isLocal = 'folder' in address;
  const incoming = isLocal ? join(address.folder, 'incoming') : tmpdir();
  await mkdir(incoming, { recursive: true, mode: 0o700 }).catch((cause: Error) => {
    throw new MediaStoreUnavailable(`cannot store images (${cause.message}); set STARLING_MEDIA to a writable directory`);
  });
  const store = isLocal ? await openFileStore(filesFolder(address)) : openS3Store(address, clock, operation);

  async function createFolder(): Promise<string> {
    if (isLocal && (await freeBytes(incoming)) < limits.mediaFreeBytesMin) throw new MediaStoreUnavailable('the media disk is nearly full');
    return mkdtemp(join(incoming, prefix));
  }

  return {
    address,
    store,
    async withFolder(work) {
      const folder = await createFolder().catch((cause: unknown) => Promise.reject(toStoreError(cause)));
      return work(folder).finally(() => remove(folder));
    },
    async removeAbandoned() {
      for (const name of await readdir(incoming)) {
        const found = name.startsWith(prefix) && (await stat(join(incoming, name)).catch(() => undefined));
        if (found && found.mtimeMs < clock.now() - abandonedMs) await remove(join(incoming, name));
      }
    },
  };
}

/** Opens a store for reading. It does not create the folder, which would hide an unmounted disk. */
export function storeAt(address: StoreAddress, clock: Clock, operation?: LongOperation): MediaStore {
  return 'folder' in address ? fileStoreAt(filesFolder(address)) : openS3Store(address, clock, operation);
}

/**
 * Returns the ids of all images with a stored file. The set is empty if the folder does not exist yet.
 * @throws {MediaStoreUnavailable}
 */
export async function listImageIds(address: StoreAddress, clock: Clock, signal: AbortSignal): Promise<Set<string>> {
  const ids = new Set<string>();
  for await (const id of scanImageIds(address, clock, signal)) ids.add(id);
  return ids;
}

/** Yields the image id of every stored file, so ids repeat. */
export async function* scanImageIds(address: StoreAddress, clock: Clock, signal: AbortSignal): AsyncGenerator<string> {
  if ('folder' in address && !(await exists(filesFolder(address)))) return;
  for await (const { key } of storeAt(address, clock, { signal }).list()) {
    signal.throwIfAborted();
    yield key.slice(0, key.indexOf('.'));
  }
}

const filesFolder = ({ folder }: { readonly folder: string }) => join(folder, 'files');

/** If this fails, `removeAbandoned` retries later. */
const remove = (folder: string) => rm(folder, { recursive: true, force: true }).catch(() => undefined);
