import { createWriteStream } from 'node:fs';
import { appendFile, mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { limits } from '../../../config/limits.ts';
import { variants } from '../../../media/image.ts';
import type { MediaKey } from '../../../media/store/media-store.ts';
import { digest } from '../../backup/manifest.ts';
import { digestsName, toEntryName } from '../../backup/saved-images.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { mediaName, scanMedia, type MediaFile } from '../format/media-files.ts';
import { UnreadableFile, type BackupStore } from '../store/backup-store.ts';
import { imageIdOf } from '../../../network/instance/media/expected-files.ts';

const concurrency = 8;

/**
 * Downloads the images into `folder` as a backup file has them. Returns the ids of those that are complete and sound.
 * @throws {UnreadableFile} without `onUnreadable`, or if there are so many that the whole location must be unavailable.
 */
export async function downloadMedia(
  stores: readonly BackupStore[],
  ids: ReadonlySet<string>,
  folder: string,
  { signal, report }: OperationContext,
  onUnreadable?: (error: UnreadableFile) => void,
): Promise<Set<string>> {
  const saved = new Set<MediaKey>();
  const total = ids.size * variants.length;
  let failures = 0;
  await writeFile(join(folder, digestsName), '');

  async function download(store: BackupStore, file: MediaFile): Promise<void> {
    const path = join(folder, toEntryName(file.key));
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    try {
      await pipeline((await store.open(mediaName(file))) ?? [], createWriteStream(path, { mode: 0o600 }), { signal });
    } catch (error) {
      if (!(error instanceof UnreadableFile && onUnreadable) || (failures += 1) >= limits.storeFailuresPerPassMax) throw error;
      onUnreadable(error);
      return rm(path, { force: true });
    }
    if ((await digest(path)).sha256 !== file.sha256) return rm(path);
    await appendFile(join(folder, digestsName), `${file.sha256}  ${toEntryName(file.key)}\n`);
    report({ phase: 'downloading the media', done: saved.add(file.key).size, total, unit: 'files' });
  }

  for (const store of stores) {
    if (saved.size === total) break;
    const wanted = new Map<MediaKey, MediaFile>();
    for await (const file of scanMedia(store))
      if (file.isWhole && ids.has(imageIdOf(file.key)) && !saved.has(file.key)) wanted.set(file.key, file);
    await Readable.from(wanted.values()).forEach((file: MediaFile) => download(store, file), { concurrency, signal });
  }
  return new Set([...ids].filter((id) => variants.every((variant) => saved.has(`${id}.${variant}`))));
}
