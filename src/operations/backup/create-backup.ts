import { open, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { logFileName } from '../../events/lmdb/log.ts';
import { listImageIds, storeAt } from '../../media/storage.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { countUploads } from '../../network/monitoring/dashboard/media-status.ts';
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
import { describesDamage } from '../../events/observe-damage.ts';
import { variants } from '../../media/image.ts';
import type { Damage } from '../../platform/damage.ts';
import { damageOf, logDamage } from '../../network/instance/damage/damage.ts';
import { clearDamage, limitDamage, reportDamage } from '../../network/instance/damage/record.ts';
import { imageIdOf } from '../../network/instance/media/expected-files.ts';
import { chooseReplaceable } from './damaged-backup.ts';
import { createImageInspection } from './image-inspection.ts';
import { collectDatabaseDamage, type DatabaseDamage } from './database-damage.ts';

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
  /** Set if the backup is damaged, and was therefore written to this file instead of replacing the named one. */
  readonly savedAs?: string;
  readonly skipped?: readonly SkippedSnapshot[];
  readonly siteKeyProblem?: SiteKeyProblem;
  /** Set if the saved log has other positions than the original. It then comes without the data that refers to them. */
  readonly hasNewPositions?: true;
}

/**
 * Backs up a running system. Sessions and read models are saved before the log, so that it contains everything that they refer to.
 * Damage that it meets goes into the manifest and into the record of known damage.
 * @throws {OperationFailed}
 */
export async function createBackup(source: BackupSource, options: BackupOptions, context: OperationContext): Promise<CreatedBackup> {
  const { file, force } = options;
  if (force) await assertReplaceable(file);
  else if (await exists(file)) refuseToReplace(file)({ code: 'EEXIST' });

  const backUp = (confirm?: () => Promise<void>) => withStagingFolder(file, (folder) => save(source, folder, options, context, confirm));
  const running = source.embeddedLog ? withoutErasure(source, context, backUp) : withBackupLock(source, context, backUp);
  return running.catch(async (cause: unknown) => {
    const damage = damageOf(cause);
    if (damage) await record(source, [damage]);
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
  const startedAt = clock.monotonicMs();
  step('saving sessions');
  const images = withoutMedia ? null : await countUploads(database);
  if (images?.count && !source.media) throw new MediaStoreUnavailable('STARLING_MEDIA is not set');
  const sizes = { logBytes: await estimateLogBytes(source), imageBytes: images?.bytes ?? 0 };
  const spareBytes = await requireSpace(file, source.dataDirectory, sizes);
  const inDatabase = collectDatabaseDamage(database);
  const { sessions, others } = await saveState(source, folder, inDatabase);

  const projections = withoutReadModels || !log.dense ? [] : source.projections;
  if (projections.length > 0) step('saving read models');
  const background = await source.startBackground?.();
  const snapshots =
    (await background?.saveReadModels(folder, projections, spareBytes)) ??
    (await saveReadModels(folder, projections, { database, log, signal, pauseIfDue, spareBytes, write }));
  const { saved: readModels, skipped, damage: inReadModels } = snapshots;
  const optional = readModels.flatMap(snapshotEntries);

  // The copy of an external log reports its own progress.
  if (source.embeddedLog) step('copying the log');
  const found = await saveLog(source, folder, background, context);

  step('listing pictures');
  const { rows, pictures, lacking, entries, findDamage } = await collectImages(
    source,
    withoutMedia ? undefined : source.media,
    folder,
    inDatabase,
    context,
  );
  const siteKey = await saveSiteKey(source, folder);
  const saved = [logFileName, savedSessionsName, ...(siteKey.isSaved ? [siteKeyFile] : [])];

  step('checking the copy');
  const { unreadable, ...logInfo } = await (background?.describeCopy ?? describeCopy)(folder, signal, pauseIfDue);
  const inLog = [found.log ?? unreadable, found.index].flatMap((reason) => (reason && describesDamage(reason) ? logDamage(reason) : []));
  const contents = await (background?.createManifest ?? createManifest)(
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

  /** Images are checked as they are packed, behind the manifest. If that reveals damage, the archive is packed again with a new manifest. */
  async function packWithDamage(): Promise<{ readonly manifest: Manifest; readonly target: string }> {
    const inImages = await findDamage();
    const damage = limitDamage([...inLog, ...inReadModels, ...inDatabase.found(), ...inImages]);
    await record(source, damage);
    const manifest = { ...contents, ...(damage.length > 0 && { damage }) };
    await writeFile(join(folder, manifestName), `${JSON.stringify(manifest, null, 2)}\n`);
    const target = replace ? await chooseReplaceable(file, damage) : file;
    const confirmAll = async () => ((await findDamage()).length > inImages.length ? Promise.reject(new MoreDamageFound()) : confirm?.());
    step('packing');
    const packing = {
      replace,
      signal,
      more: entries(),
      optional,
      pauseIfDue,
      confirm: confirmAll,
      packInBackground: background?.packFiles,
    };
    return write(tempArchivePath(folder), pack(folder, [manifestName, ...saved], target, packing)).then(
      () => ({ manifest, target }),
      (error: unknown) => (error instanceof MoreDamageFound ? packWithDamage() : Promise.reject(error)),
    );
  }
  const { manifest, target } = await packWithDamage();
  // Without their rows, the images were not checked.
  if (pictures > 0 && inDatabase.found().length === 0)
    await clearDamage(database, ['media'], clock.monotonicMs() - startedAt).catch(() => undefined);
  // The backup is already complete, so errors are ignored: the copy is then removed with its folder.
  if (throttle.isThrottling())
    for (const name of [logFileName, ...optional]) await truncateGradually(join(folder, name), clock, signal).catch(() => undefined);
  return {
    ...manifest,
    ...(target !== file && { savedAs: target }),
    lacking,
    unreadable: found.log ?? unreadable,
    ...(skipped.length > 0 && { skipped }),
    ...(siteKey.problem && { siteKeyProblem: siteKey.problem }),
    ...(!log.dense && { hasNewPositions: true }),
  };
}

class MoreDamageFound extends Error {}

/** A backup matters most when the database is failing, so it does not depend on the record. */
function record({ database, logger }: BackupSource, damage: readonly Damage[]): Promise<void> {
  return reportDamage(database, damage).catch((error: unknown) => logger.warn({ error: String(error) }, 'could not record damage'));
}

/** The tables refer to each other, so none is saved if one is damaged. A restore is then like a start with an empty database. */
async function saveState(source: BackupSource, folder: string, { tolerate }: DatabaseDamage) {
  await tolerate(deleteOrphanedTrackers(source.database));
  await tolerate(applyRetention(source));
  const file = await open(join(folder, savedSessionsName), 'wx', 0o600);
  try {
    const counts = await tolerate(saveSessions(source.database, file, source.log.dense));
    if (counts === undefined) await file.truncate();
    return counts ?? { sessions: 0, others: 0 };
  } finally {
    await file.close();
  }
}

/**
 * Saves the rows of uploads. The files are read later, while they are packed.
 * @throws {MediaStoreUnavailable}
 */
async function collectImages(
  { database, clock }: BackupSource,
  media: StoreAddress | undefined,
  folder: string,
  { tolerate }: DatabaseDamage,
  context: OperationContext,
) {
  const listed = media && (await listImageIds(media, clock, context.signal));
  const { rows = 0, unlisted = [] } = (await tolerate(saveUploads(database, join(folder, savedSessionsName), listed))) ?? {};
  if (!media || !listed) return { rows, pictures: 0, lacking: 0, entries: () => undefined, findDamage: async () => [] };
  const store = storeAt(media, clock, context);
  const inspection = createImageInspection(database, store, tolerate);
  for (const id of unlisted) {
    context.signal.throwIfAborted();
    for (const variant of variants) await inspection.add(`${id}.${variant}`, undefined);
  }
  const lacking = new Set((await inspection.findings()).map(({ subject }) => imageIdOf(subject))).size;
  // An empty store is more likely the wrong one than a damaged one.
  if (lacking > 0 && listed.size === 0) throw new MediaStoreUnavailable(`${nameOfStore(media)} contains none of them`);
  const entries = () => (listed.size > 0 ? imageEntries(store, listed, folder, context, inspection.add) : undefined);
  return { rows, pictures: listed.size, lacking, entries, findDamage: inspection.findings };
}
