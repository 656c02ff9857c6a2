import { open, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { logFileName } from '../../events/lmdb/log.ts';
import { listImageIds, storeAt } from '../../media/storage.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { readMediaStatus } from '../../network/monitoring/dashboard/media-status.ts';
import { deleteOrphanedTrackers } from '../../network/monitoring/trackers/deleted-owners.ts';
import { applyRetention } from '../../network/retention.ts';
import { exists } from '../../platform/disk/exists.ts';
import { siteKeyFile } from '../../platform/disk/site-key-file.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { createPauser } from '../../platform/throttle.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { withoutErasure } from '../runtime/log-file-lock.ts';
import { assertReplaceable, tempArchivePath, pack, refuseToReplace } from './archive.ts';
import { withBackupLock } from './cluster-lock.ts';
import { describeCopy } from './describe-copy.ts';
import { createManifest, formatFor, manifestName, type Manifest } from './manifest.ts';
import { withStagingFolder } from './partial.ts';
import { requireSpace } from './require-space.ts';
import { imageEntries, saveUploads } from './saved-images.ts';
import { estimateLogBytes, saveLog } from './saved-log.ts';
import { saveReadModels, snapshotEntries, type SkippedSnapshot } from './saved-read-models.ts';
import { saveSessions, savedSessionsName } from './saved-sessions.ts';
import { saveSiteKey, type SiteKeyProblem } from './saved-site-key.ts';
import { truncateGradually, syncWhileWriting } from './share-disk.ts';
import type { BackupSource } from './source.ts';

export interface BackupOptions {
  readonly file: string;
  readonly force: boolean;
  readonly withoutMedia: boolean;
  readonly withoutReadModels: boolean;
}

export interface CreatedBackup extends Manifest {
  /** The number of images that are in use, but not in the media store. */
  readonly lacking: number;
  /** Describes the first commit that this version cannot decode. */
  readonly unreadable: string | undefined;
  readonly skipped?: readonly SkippedSnapshot[];
  readonly siteKeyProblem?: SiteKeyProblem;
  /** Set if the saved log has other positions than the original. It then comes without the data that refers to them. */
  readonly hasNewPositions?: true;
}

/**
 * Backs up a running system. Sessions and read models are saved before the log, so that it contains everything that they refer to.
 * @throws {OperationFailed}
 */
export async function createBackup(source: BackupSource, options: BackupOptions, context: OperationContext): Promise<CreatedBackup> {
  const { file, force } = options;
  if (force) await assertReplaceable(file);
  else if (await exists(file)) refuseToReplace(file)({ code: 'EEXIST' });

  const backUp = (confirm?: () => Promise<void>) => withStagingFolder(file, (folder) => save(source, folder, options, context, confirm));
  const running = source.embeddedLog ? withoutErasure(source, context, backUp) : withBackupLock(source, context, backUp);
  return running.catch((cause: unknown) => {
    if (!(cause instanceof MediaStoreUnavailable)) throw cause;
    const advice = 'make the media store available, set its location with STARLING_MEDIA, or skip images with --without-media';
    throw new OperationFailed(cause.code, `cannot back up the images (${cause.message}): ${advice}`, { cause });
  });
}

async function save(
  source: BackupSource,
  folder: string,
  { file, force: replace, withoutMedia, withoutReadModels }: BackupOptions,
  context: OperationContext,
  confirm: (() => Promise<void>) | undefined,
): Promise<CreatedBackup> {
  const { log, database, throttle, clock } = source;
  const { signal } = context;
  const step = (phase: string): void => {
    signal.throwIfAborted();
    context.report({ phase, done: 0, total: 0, unit: 'files' });
  };
  const pauseIfDue = createPauser(throttle, clock);
  const write = (path: string, writing: Promise<void>) =>
    throttle.isThrottling() ? syncWhileWriting(writing, () => syncPath(path), clock) : writing;

  const createdAt = new Date(clock.now()).toISOString();
  step('saving sessions');
  const images = withoutMedia ? null : (await readMediaStatus(database, undefined, clock)).stored;
  if (images?.count && !source.media) throw new MediaStoreUnavailable('STARLING_MEDIA is not set');
  const sizes = { logBytes: await estimateLogBytes(source), imageBytes: images?.bytes ?? 0 };
  const spareBytes = await requireSpace(file, source.dataDirectory, sizes);
  await deleteOrphanedTrackers(database);
  await applyRetention(source);
  const sessionsFile = await open(join(folder, savedSessionsName), 'wx', 0o600);
  const { sessions, others } = await saveSessions(database, sessionsFile, log.dense).finally(() => sessionsFile.close());

  const projections = withoutReadModels || !log.dense ? [] : source.projections;
  if (projections.length > 0) step('saving read models');
  const { saved: readModels, skipped } = await saveReadModels(folder, projections, {
    database,
    log,
    signal,
    pauseIfDue,
    spareBytes,
    write,
  });
  const optional = readModels.flatMap(snapshotEntries);

  // The copy of an external log reports its own progress.
  if (source.embeddedLog) step('copying the log');
  const background = await source.startBackground?.();
  await write(join(folder, logFileName), saveLog(source, folder, background, context));

  step('listing pictures');
  const { rows, pictures, lacking, more } = await collectImages(source, withoutMedia ? undefined : source.media, folder, context);
  const siteKey = await saveSiteKey(source, folder);
  const saved = [logFileName, savedSessionsName, ...(siteKey.isSaved ? [siteKeyFile] : [])];

  step('checking the copy');
  const { unreadable, ...logInfo } = await (background?.describeCopy ?? describeCopy)(folder, signal, pauseIfDue);
  const manifest = await (background?.createManifest ?? createManifest)(
    {
      format: formatFor(others, rows + pictures, siteKey.isSaved, readModels.length),
      createdAt,
      ...logInfo,
      sessions,
      ...(pictures > 0 && { pictures }),
      ...(readModels.length > 0 && { readModels }),
    },
    [...saved, ...optional].map((name) => join(folder, name)),
    pauseIfDue,
  );
  await writeFile(join(folder, manifestName), `${JSON.stringify(manifest, null, 2)}\n`);

  step('packing');
  const packing = { replace, signal, more, optional, pauseIfDue, confirm, packInBackground: background?.packFiles };
  await write(tempArchivePath(folder), pack(folder, [manifestName, ...saved], file, packing));
  // The backup is already complete, so errors are ignored: the copy is then removed with its folder.
  if (throttle.isThrottling())
    for (const name of [logFileName, ...optional]) await truncateGradually(join(folder, name), clock, signal).catch(() => undefined);
  return {
    ...manifest,
    lacking,
    unreadable,
    ...(skipped.length > 0 && { skipped }),
    ...(siteKey.problem && { siteKeyProblem: siteKey.problem }),
    ...(!log.dense && { hasNewPositions: true }),
  };
}

/**
 * Saves the rows of uploads. The files are read later, while they are packed.
 * @throws {MediaStoreUnavailable}
 */
async function collectImages(
  { database, clock }: BackupSource,
  media: StoreAddress | undefined,
  folder: string,
  context: OperationContext,
) {
  const listed = media && (await listImageIds(media, clock, context.signal));
  const { rows, unlisted } = await saveUploads(database, join(folder, savedSessionsName), listed);
  if (!media || !listed) return { rows, pictures: 0, lacking: 0, more: undefined };
  const store = storeAt(media, clock, context);
  let lacking = 0;
  // An unlisted image that exists now was posted after the log was copied, so it is not missing.
  for (const id of unlisted) {
    context.signal.throwIfAborted();
    if ((await store.get(`${id}.original`)) === undefined) lacking += 1;
  }
  // Fail here, because a backup of the wrong store would otherwise look successful.
  if (lacking > 0 && listed.size === 0) throw new MediaStoreUnavailable(`${nameOfStore(media)} contains none of them`);
  return { rows, pictures: listed.size, lacking, more: listed.size > 0 ? imageEntries(store, listed, folder, context) : undefined };
}
