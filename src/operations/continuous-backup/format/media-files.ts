import { isMediaKey, type MediaKey } from '../../../media/store/media-store.ts';
import type { BackupStore } from '../store/backup-store.ts';
import { formatTime, parseTime, timePattern } from './names.ts';

export interface MediaFile {
  readonly key: MediaKey;
  readonly sha256: string;
  readonly copiedAt: number;
}

export const mediaName = ({ key, sha256, copiedAt }: MediaFile): string =>
  `media/${key.slice(0, 2)}/${key}_${sha256}_${formatTime(copiedAt)}`;
const namePattern = new RegExp(`^media/../(.+)_([0-9a-f]{64})_(${timePattern})$`);

/** Lists all files, or those of one image. */
export async function* scanMedia(store: BackupStore, id?: string): AsyncGenerator<MediaFile> {
  for await (const name of store.list(id === undefined ? 'media/' : `media/${id.slice(0, 2)}/${id}.`)) {
    const [, key = '', sha256, time] = namePattern.exec(name) ?? [];
    if (isMediaKey(key)) yield { key, sha256: sha256!, copiedAt: parseTime(time!) };
  }
}
