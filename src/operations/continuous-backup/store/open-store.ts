import { join } from 'node:path';
import type { StoreAddress } from '../../../config/addresses/media-store.ts';
import type { LongOperation } from '../../../media/store/media-store.ts';
import type { Clock } from '../../../platform/clock.ts';
import { UnreadableFile, type BackupStore } from './backup-store.ts';
import { openBucketStore } from './bucket-store.ts';
import { openFolderStore, type FolderOptions } from './folder-store.ts';
import { timeItems, timeRequest } from './lost-time.ts';

export interface StoreOptions extends LongOperation, FolderOptions {
  readonly clock: Clock;
}

export function openBackupStore(address: StoreAddress, options: StoreOptions): BackupStore {
  const { clock } = options;
  const store = 'folder' in address ? openFolderStore(address.folder, options) : openBucketStore(address, clock, options);

  function fail(name: string, cause: unknown): never {
    options.signal?.throwIfAborted();
    throw new UnreadableFile(name, cause);
  }

  async function* read(name: string, content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    try {
      yield* timeItems(clock, content);
    } catch (cause) {
      fail(name, cause);
    }
  }

  return {
    put: (name, content) => timeRequest(clock, () => store.put(name, content)),
    async open(name) {
      const content = await timeRequest(clock, () => store.open(name)).catch((cause: unknown) => fail(name, cause));
      return content && read(name, content);
    },
    list: (start) => timeItems(clock, store.list(start)),
    listSizes: (start) => timeItems(clock, store.listSizes(start)),
    listFolders: () => timeItems(clock, store.listFolders()),
    delete: (name) => timeRequest(clock, () => store.delete(name)),
    ...(store.eraseOldVersions && { eraseOldVersions: () => timeRequest(clock, () => store.eraseOldVersions!()) }),
  };
}

export function subfolder(address: StoreAddress, name: string): StoreAddress {
  return 'folder' in address ? { folder: join(address.folder, name) } : { ...address, prefix: `${address.prefix ?? ''}${name}/` };
}
