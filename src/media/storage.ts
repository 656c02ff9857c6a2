import { mkdir, mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Clock } from '../platform/clock.ts';
import { freeBytes } from '../platform/disk/disk-space.ts';
import { exists } from '../platform/disk/exists.ts';
import { limits } from '../config/limits.ts';
import type { StoreAddress } from '../config/addresses/media-store.ts';
import { diskFailure, fileStoreAt, openFileStore } from './store/in-files.ts';
import { openS3Store } from './store/in-s3.ts';
import { MediaStoreUnavailable } from './store/media-store.ts';
import type { MediaStore, StoreJob } from './store/media-store.ts';

/** No upload takes so long. Younger folders may be those of another gateway. */
const abandonedMs = 3_600_000;
const prefix = 'starling-upload-';

/** A store, and room for files on their way into it. */
export interface Storage {
  readonly address: StoreAddress;
  readonly store: MediaStore;
  /** Lends an empty folder. @throws {MediaStoreUnavailable} */
  withFolder<T>(work: (folder: string) => Promise<T>): Promise<T>;
  /** Removes the folders of processes that were killed. */
  removeAbandoned(): Promise<void>;
}

export async function openStorage(address: StoreAddress, clock: Clock, job?: StoreJob): Promise<Storage> {
  const inFiles = 'folder' in address;
  const incoming = inFiles ? join(address.folder, 'incoming') : tmpdir();
  await mkdir(incoming, { recursive: true, mode: 0o700 }).catch((cause: Error) => {
    throw new MediaStoreUnavailable(`pictures cannot be kept (${cause.message}): name a folder that can be written with STARLING_MEDIA`);
  });
  const store = inFiles ? await openFileStore(filesOf(address)) : openS3Store(address, clock, job);

  async function makeFolder(): Promise<string> {
    if (inFiles && (await freeBytes(incoming)) < limits.mediaFreeBytesMin)
      throw new MediaStoreUnavailable('the disk of the pictures is nearly full');
    return mkdtemp(join(incoming, prefix));
  }

  return {
    address,
    store,
    async withFolder(work) {
      const folder = await makeFolder().catch((cause: unknown) => Promise.reject(diskFailure(cause)));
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

/** For those who only look: it makes no folder, which would hide that a disk is not mounted. */
export function storeAt(address: StoreAddress, clock: Clock, job?: StoreJob): MediaStore {
  return 'folder' in address ? fileStoreAt(filesOf(address)) : openS3Store(address, clock, job);
}

/** The pictures that have a file there. None in a folder that no gateway has made yet. @throws {MediaStoreUnavailable} */
export async function listPictures(address: StoreAddress, clock: Clock, signal: AbortSignal): Promise<Set<string>> {
  const ids = new Set<string>();
  for await (const id of picturesOfFiles(address, clock, signal)) ids.add(id);
  return ids;
}

/** The same one by one: a picture comes once for each of its files. */
export async function* picturesOfFiles(address: StoreAddress, clock: Clock, signal: AbortSignal): AsyncGenerator<string> {
  if ('folder' in address && !(await exists(filesOf(address)))) return;
  for await (const { key } of storeAt(address, clock, { signal }).list()) {
    signal.throwIfAborted();
    yield key.slice(0, key.indexOf('.'));
  }
}

const filesOf = ({ folder }: { readonly folder: string }) => join(folder, 'files');

/** What stays is tried again as abandoned. */
const remove = (folder: string) => rm(folder, { recursive: true, force: true }).catch(() => undefined);
