import { mkdir, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { nameOfStore } from '../../../config/addresses/media-store.ts';
import { openLmdbImport, openLmdbLog, type LmdbEventLog } from '../../../events/lmdb/log.ts';
import { formatPosition } from '../../../events/position.ts';
import { eventTypes } from '../../../network/events.ts';
import { lastCompletion } from '../../../network/instance/erasure/state.ts';
import { imagesInEvent } from '../../../network/instance/media/images-in-event.ts';
import { systemRandom } from '../../../platform/random.ts';
import { discardReadModels } from '../../backup/saved-read-models.ts';
import { unpackFile, type UnpackedBackup, type UnpackOptions } from '../../backup/unpack-file.ts';
import { readCommits } from '../../log-copy/read-commits.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { isDamagedBackup, readFullBackup } from '../format/full-backups.ts';
import { UnreadableFile } from '../store/backup-store.ts';
import { appendSegments } from './commits.ts';
import { eraseAgain } from './erase-again.ts';
import type { ContinuousBackup } from './location.ts';
import { downloadMedia } from './media.ts';
import { downloadState, settleUploads, useNewestState } from './state.ts';
import { isErasedImage } from '../../../network/model/values/image.ts';

type Options = UnpackOptions & { readonly operation: OperationContext };

/**
 * Fills an empty folder as if a backup file that was made at the last copied commit had been unpacked there.
 * @throws {OperationFailed}
 */
export async function assembleBackup(backup: ContinuousBackup, folder: string, options: Options): Promise<UnpackedBackup> {
  const { store } = backup;
  const { operation, logger } = options;
  const { full, unpacked, damaged } = await unpackFirstSound(backup, folder, options);
  // These come first, because a running server replaces them every minute.
  const unreadFiles: string[] = [];
  const onUnreadable = ({ message }: UnreadableFile) => void unreadFiles.push(message);
  const stateCopies = await downloadState(store, full, folder, onUnreadable);

  const file = { eventTypes, directory: folder, random: systemRandom, logger };
  const original = await openLmdbLog({ ...file, readOnly: true });
  await original.close();
  const extended = await openLmdbImport({ ...file, source: original });
  await appendSegments(extended, store, backup.end!.commit, operation)
    .then(() => extended.finish())
    .finally(() => extended.close());

  const assembled = await openLmdbLog({ ...file, readOnly: true });
  const completion = (await lastCompletion.read(assembled).finally(() => assembled.close())).value?.commit ?? 0;
  const predatesErasure = completion > full.mark.commit;
  // Naming an older full backup is the way to get back what was erased by mistake.
  const repeatsErasure = predatesErasure && !backup.isFullBackupNamed;
  if (repeatsErasure) await eraseAgain(folder, completion, logger, operation);
  const snapshots = repeatsErasure
    ? await discardReadModels(folder, unpacked.snapshots, 'it has content that was erased later')
    : unpacked.snapshots;

  const log = await openLmdbLog({ ...file, readOnly: true });
  try {
    const stateTime = (await useNewestState(stateCopies, log, folder)) ?? full.time;
    // The log decides, because the location still has the files of erased images for a while.
    const posted = await listPostedImages(log, operation);
    const { sessions, uploads } = await settleUploads(folder, posted);
    const ids = new Set(posted.keys());
    const stores = [store, ...backup.relatives.map((series) => series.store)];
    const images = await downloadMedia(stores, ids, folder, operation, onUnreadable);
    // Other images were cleaned up after their posts had been deleted.
    const isExpected = (id: string) => uploads.has(id) || posted.get(id)! >= stateTime;
    const tail = (await log.tail())!;
    const manifest = {
      ...unpacked.manifest,
      createdAt: new Date(Math.max(full.time, tail.time)).toISOString(),
      commits: log.commitCount,
      position: formatPosition(tail.position),
      sessions,
      ...(images.size > 0 && { pictures: images.size }),
    };
    const continuous = {
      folder: nameOfStore(backup.address),
      stateTablesAt: new Date(stateTime).toISOString(),
      damagedFullBackups: damaged,
      unreadFiles,
      lostCommits: Math.max(0, backup.end!.commit - log.commitCount),
      missingImages: [...ids].filter((id) => !images.has(id) && isExpected(id)).length,
      predatesErasure: predatesErasure && !repeatsErasure,
    };
    return { manifest, snapshots, continuous };
  } finally {
    await log.close();
  }
}

async function unpackFirstSound({ store, address, fullBackups }: ContinuousBackup, folder: string, options: Options) {
  const path = join(folder, 'download.tar.gz');
  const damaged: string[] = [];
  let code: 'BACKUP_DAMAGED' | 'BACKUP_UNAVAILABLE' = 'BACKUP_DAMAGED';
  for (const full of fullBackups) {
    try {
      const file = await open(path, 'w', 0o600);
      let done = 0;
      await readFullBackup(store, full, async (chunk, total) => {
        await file.appendFile(chunk);
        options.operation.report({ phase: 'downloading the full backup', done: (done += chunk.length), total, unit: 'bytes' });
      }).finally(() => file.close());
      const unpacked = await unpackFile(path, folder, options);
      await rm(path);
      return { full, unpacked, damaged };
    } catch (error) {
      if (!isDamagedBackup(error) && !(error instanceof UnreadableFile)) throw error;
      if (error instanceof UnreadableFile) code = 'BACKUP_UNAVAILABLE';
      damaged.push(error.message);
      await rm(folder, { recursive: true });
      await mkdir(folder, { mode: 0o700 });
    }
  }
  throw new OperationFailed(code, `${nameOfStore(address)} has no usable full backup: ${damaged.join('; ')}`);
}

/** Maps the id of each image that has not been erased to the time of its last use. */
async function listPostedImages(log: LmdbEventLog, { signal, report }: OperationContext): Promise<Map<string, number>> {
  const posted = new Map<string, number>();
  const total = log.commitCount;
  for await (const batch of readCommits(log, 'start', total, signal)) {
    for (const { events, time } of batch)
      for (const image of events.flatMap(imagesInEvent)) if (!isErasedImage(image)) posted.set(image.id, time);
    report({ phase: 'checking the log', done: batch.at(-1)!.commit, total, unit: 'commits' });
  }
  return posted;
}
