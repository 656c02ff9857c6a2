import { isMediaKey, type MediaKey } from '../../../media/store/media-store.ts';
import type { BackupStore } from '../store/backup-store.ts';
import { formatTime, parseTime, timePattern } from './names.ts';

export interface MediaFile {
  readonly key: MediaKey;
  readonly sha256: string;
  readonly bytes: number;
  readonly copiedAt: number;
}

export const mediaName = ({ key, sha256, bytes, copiedAt }: MediaFile): string =>
  `media/${key.slice(0, 2)}/${key}_${sha256}_${bytes}_${formatTime(copiedAt)}`;
const namePattern = new RegExp(`^media/../(.+)_([0-9a-f]{64})_([0-9]+)_(${timePattern})$`);

/** Lists all files, or those of one image. */
export async function* scanMedia(store: BackupStore, id?: string): AsyncGenerator<MediaFile & { readonly isWhole: boolean }> {
  for await (const [name, size] of store.listSizes(id === undefined ? 'media/' : `media/${id.slice(0, 2)}/${id}.`)) {
    const [, key = '', sha256, bytes, time] = namePattern.exec(name) ?? [];
    if (isMediaKey(key)) yield { key, sha256: sha256!, bytes: Number(bytes), copiedAt: parseTime(time!), isWhole: size === Number(bytes) };
  }
}
