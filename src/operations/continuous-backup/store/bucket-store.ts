import type { Bucket } from '../../../config/addresses/media-store.ts';
import { digestOf } from '../../../media/digest.ts';
import { checksumsOf } from '../../../media/store/content.ts';
import type { LongOperation } from '../../../media/store/media-store.ts';
import { openS3Objects } from '../../../media/store/s3-objects.ts';
import { isRefusal } from '../../../media/store/s3-versions.ts';
import type { Clock } from '../../../platform/clock.ts';
import { FileLocked, type BackupStore } from './backup-store.ts';

// The locks of Cloudflare R2 and Google Cloud Storage forbid replacing and deleting a file. Each provider has its own error code for that,
// and some use the one for a missing permission.

const lockOrPermission = 'the bucket has a lock, or the key lacks a permission';

export function openBucketStore(bucket: Bucket, clock: Clock, operation: LongOperation): BackupStore {
  const objects = openS3Objects(bucket, clock, operation);
  return {
    async put(name, content) {
      try {
        await objects.put(name, content);
      } catch (cause) {
        const existing = isRefusal(cause) && (await objects.open(name).catch(() => undefined));
        if (!existing) throw cause;
        // An earlier attempt has succeeded, although its response was lost.
        if ((await digestOf(existing.body)).sha256 === checksumsOf(content).sha256) return;
        throw new FileLocked(`${name} cannot be replaced, because ${lockOrPermission} (${cause.message})`, { cause });
      }
    },
    open: async (name) => (await objects.open(name))?.body,
    async *list(start) {
      for await (const { key } of objects.list(start)) yield key;
    },
    async *listSizes(start) {
      for await (const { key, bytes } of objects.list(start)) yield [key, bytes];
    },
    listFolders: () => objects.listFolders(),
    delete: (name) =>
      objects
        .delete(name)
        .catch((cause: unknown) =>
          Promise.reject(isRefusal(cause) ? new FileLocked(`${lockOrPermission} (${cause.message})`, { cause }) : cause),
        ),
    eraseOldVersions: () => objects.eraseOldVersions(() => Promise.resolve(true)),
  };
}
