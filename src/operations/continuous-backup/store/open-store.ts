import { join } from 'node:path';
import type { StoreAddress } from '../../../config/addresses/media-store.ts';
import type { LongOperation } from '../../../media/store/media-store.ts';
import type { Clock } from '../../../platform/clock.ts';
import { UnreadableFile, type BackupStore } from './backup-store.ts';
import { openBucketStore } from './bucket-store.ts';
import { openFolderStore, type FolderOptions } from './folder-store.ts';

export interface StoreOptions extends LongOperation, FolderOptions {
  readonly clock: Clock;
}

export function openBackupStore(address: StoreAddress, options: StoreOptions): BackupStore {
  const store = 'folder' in address ? openFolderStore(address.folder, options) : openBucketStore(address, options.clock, options);

  function fail(name: string, cause: unknown): never {
    options.signal?.throwIfAborted();
    throw new UnreadableFile(name, cause);
  }

  async function* read(name: string, content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    try {
      yield* content;
    } catch (cause) {
      fail(name, cause);
    }
  }

  return {
    ...store,
    async open(name) {
      const content = await store.open(name).catch((cause: unknown) => fail(name, cause));
      return content && read(name, content);
    },
  };
}

export function subfolder(address: StoreAddress, name: string): StoreAddress {
  return 'folder' in address ? { folder: join(address.folder, name) } : { ...address, prefix: `${address.prefix ?? ''}${name}/` };
}
