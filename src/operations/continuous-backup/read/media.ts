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
 * @throws {UnreadableFile} if there are so many that the whole location must be unavailable.
 */
export async function downloadMedia(
  stores: readonly BackupStore[],
  ids: ReadonlySet<string>,
  folder: string,
  { signal, report }: OperationContext,
  onUnreadable: (error: UnreadableFile) => void,
): Promise<Set<string>> {
  const saved = new Set<MediaKey>();
  const total = ids.size * variants.length;
  let failures = 0;
  await writeFile(join(folder, digestsName), '');

  function passOver(error: unknown): false {
    if (!(error instanceof UnreadableFile) || (failures += 1) >= limits.storeFailuresPerPassMax) throw error;
    onUnreadable(error);
    return false;
  }

  async function downloadFirstSound(store: BackupStore, copies: readonly MediaFile[]): Promise<void> {
    for (const file of copies) {
      if (!(await downloadFile(store, file, join(folder, toEntryName(file.key)), signal).catch(passOver))) continue;
      await appendFile(join(folder, digestsName), `${file.sha256}  ${toEntryName(file.key)}\n`);
      return report({ phase: 'downloading the media', done: saved.add(file.key).size, total, unit: 'files' });
    }
  }

  for (const store of stores) {
    if (saved.size === total) break;
    const wanted = new Map<MediaKey, MediaFile[]>();
    for await (const file of scanMedia(store))
      if (file.isWhole && ids.has(imageIdOf(file.key)) && !saved.has(file.key))
        wanted.set(file.key, [file, ...(wanted.get(file.key) ?? [])]);
    await Readable.from(wanted.values()).forEach((copies: MediaFile[]) => downloadFirstSound(store, copies), { concurrency, signal });
  }
  return new Set([...ids].filter((id) => variants.every((variant) => saved.has(`${id}.${variant}`))));
}

/**
 * Returns false if the copy is missing or damaged. Only a sound one is left at `path`.
 * @throws {UnreadableFile}
 */
export async function downloadFile(store: BackupStore, file: MediaFile, path: string, signal: AbortSignal): Promise<boolean> {
  let isSound = false;
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  try {
    await pipeline((await store.open(mediaName(file))) ?? [], createWriteStream(path, { mode: 0o600 }), { signal });
    isSound = (await digest(path)).sha256 === file.sha256;
    return isSound;
  } finally {
    if (!isSound) await rm(path, { force: true });
  }
}
