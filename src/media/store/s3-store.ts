import { createReadStream } from 'node:fs';
import { readFile, rm, stat } from 'node:fs/promises';
import type { Clock } from '../../platform/clock.ts';
import type { Bucket } from '../../config/addresses/media-store.ts';
import { checkKey, isMediaKey, bufferedFileBytesMax, type MediaStore, type LongOperation } from './media-store.ts';
import { prepareContent } from './content.ts';
import { detectFileType } from './file-store.ts';
import { openS3Objects } from './s3-objects.ts';

/** Objects in an S3 bucket. The bucket stays private, because gateways serve its files. */
export function openS3Store(bucket: Bucket, clock: Clock, operation?: LongOperation, keysPerPage?: number): MediaStore {
  const objects = openS3Objects(bucket, clock, operation, keysPerPage);
  return {
    async put(key, path) {
      const isLarge = (await stat(path)).size > bufferedFileBytesMax;
      const content = await (isLarge ? prepareContent(() => createReadStream(path)) : readFile(path));
      await objects.put(checkKey(key), content, await detectFileType(path));
      await rm(path);
    },
    get: async (key) => objects.get(checkKey(key)),
    open: async (key) => objects.open(checkKey(key)),
    delete: async (key) => void (await objects.delete(checkKey(key))),
    eraseOldVersions: (isWanted) => objects.eraseOldVersions(async (key) => isMediaKey(key) && isWanted(key)),
    async *list() {
      for await (const { key, bytes } of objects.list()) if (isMediaKey(key)) yield { key, bytes };
    },
  };
}
