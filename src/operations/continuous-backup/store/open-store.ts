import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { Bucket, StoreAddress } from '../../../config/addresses/media-store.ts';
import type { LongOperation } from '../../../media/store/media-store.ts';
import { openS3Objects } from '../../../media/store/s3-objects.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { BackupStore } from './backup-store.ts';
import { openFolderStore, type FolderOptions } from './folder-store.ts';

export interface StoreOptions extends LongOperation, FolderOptions {
  readonly clock: Clock;
}

export function openBackupStore(address: StoreAddress, options: StoreOptions): BackupStore {
  return 'folder' in address ? openFolderStore(address.folder, options) : openBucketStore(address, options);
}

export function subfolder(address: StoreAddress, name: string): StoreAddress {
  return 'folder' in address ? { folder: join(address.folder, name) } : { ...address, prefix: `${address.prefix ?? ''}${name}/` };
}

/** The server compares each upload with its checksum. */
function openBucketStore(bucket: Bucket, options: StoreOptions): BackupStore {
  const objects = openS3Objects(bucket, options.clock, options);
  return {
    put(name, content) {
      if (!Buffer.isBuffer(content)) return objects.put(name, { headers: { 'x-amz-content-sha256': content.sha256 }, file: content });
      const headers = { 'x-amz-content-sha256': createHash('sha256').update(content).digest('hex') };
      return objects.put(name, { headers, body: content as Uint8Array<ArrayBuffer> });
    },
    open: async (name) => (await objects.open(name))?.body,
    async *list(start) {
      for await (const { key } of objects.list(start)) yield key;
    },
    async *listSizes(start) {
      for await (const { key, bytes } of objects.list(start)) yield [key, bytes];
    },
    listFolders: () => objects.listFolders(),
    delete: (name) => objects.delete(name),
    eraseOldVersions: () => objects.eraseOldVersions(() => Promise.resolve(true)),
  };
}
