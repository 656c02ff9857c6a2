import { mkdir, rename, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { listMedia, logFolder, openDataDirectory, unfinishedRestore, type DataDirectory } from '../../platform/disk/data-directory.ts';
import { logFileName, openLmdbLog, renewLogId } from '../../events/lmdb/log.ts';
import { createLogger, type Logger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { readSiteKey, siteKeyFile, writeSiteKey } from '../../platform/disk/site-key-file.ts';
import { exists } from '../../platform/disk/exists.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { snapshotFolder } from '../../projections/snapshot/format.ts';
import { unpackBackup, type UnpackedBackup } from './unpack-backup.ts';
import { assignReadModels } from './saved-read-models.ts';
import { savedSessionsName } from './saved-sessions.ts';
import { eventTypes } from '../../network/events.ts';
import type { StoreAddress } from '../../config/addresses/media-store.ts';
import { restoreImages } from './saved-images.ts';
import type { Config } from '../../config/config.ts';
import type { Clock } from '../../platform/clock.ts';
import { copiedTablesName } from '../log-copy/copied-tables.ts';
import { recoveredMarker } from '../recover/isolation.ts';
import { recordRewind } from '../../network/instance/rewinds/record.ts';
import type { OperationContext } from '../runtime/context.ts';
import type { Backup } from './find-backups.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import { damageNotesName, noteDamage } from '../../network/instance/damage/notes.ts';
import { inheritedDamage } from './manifest.ts';
import { notePendingRewind } from './pending-rewind.ts';
import { hasLostCommits } from './describe-copy.ts';

export interface Restored extends UnpackedBackup {
  readonly dataDirectory: string;
  readonly media: StoreAddress;
  /** True if the log is damaged. Its repair or its first start then records the rewind. */
  readonly lacksRewind: boolean;
}

interface RestoreOptions {
  readonly withoutReadModels?: boolean;
  readonly isForReading?: boolean;
  readonly operation?: OperationContext;
}

/**
 * Creates a data directory from a backup. An interrupted restore can be run again. With `isForReading`, the log gets no rewind.
 * @throws {OperationFailed}
 * @throws {DataDirectoryError}
 */
export async function restoreBackup(
  backup: Backup,
  config: Config,
  clock: Clock,
  { withoutReadModels = false, isForReading = false, operation }: RestoreOptions = {},
): Promise<Restored> {
  const directory = await openDataDirectory(config.dataDirectory, { forRestore: true });
  let isUnpacked = false;
  try {
    // While this folder exists, the restore is not finished and no node starts on the directory.
    const folder = directory.inside(unfinishedRestore);
    const log = directory.inside(logFolder);
    const media = config.media ?? { folder: directory.inside('media') };
    await clearRestore(directory);
    await mkdir(folder, { mode: 0o700 });
    let unpacked: UnpackedBackup;
    let lacksRewind: boolean;
    try {
      const logger = createLogger(config.logLevel);
      unpacked = await unpackBackup(backup, folder, { withoutReadModels, logger, operation });
      lacksRewind = !isForReading && !(await unlessDamaged(markRewound(folder, unpacked, clock, logger), false));
      // This also moves the journal's commits into the log's file.
      const logId = await renewLogId({ eventTypes, directory: folder, random: systemRandom, logger });
      await assignReadModels(folder, unpacked.snapshots, logId);
    } catch (error) {
      await rm(folder, { recursive: true, force: true });
      throw error;
    }
    await Promise.all([logFileName, savedSessionsName].map((name) => syncPath(join(folder, name))));
    isUnpacked = true;
    const { manifest, snapshots } = unpacked;
    if (manifest.pictures) await restoreImages(folder, media, clock);
    const siteKey = await readSiteKey({ directory: folder });
    if (siteKey !== undefined) await writeSiteKey(directory.path, siteKey);
    await mkdir(log, { mode: 0o700 });
    await rename(join(folder, savedSessionsName), directory.inside(savedSessionsName));
    await rename(join(folder, logFileName), join(log, logFileName));
    if (snapshots.usable.size > 0) await rename(join(folder, snapshotFolder), directory.inside(snapshotFolder));
    await noteDamage(directory.path, inheritedDamage(manifest));
    if (lacksRewind) await notePendingRewind(directory.path, manifest.logId);
    await syncPath(log);
    await rm(folder, { recursive: true, force: true });
    await syncPath(directory.path);
    return { ...unpacked, dataDirectory: directory.path, media, lacksRewind };
  } finally {
    await (isUnpacked ? directory.release() : directory.discard());
  }
}

/** Removes what an interrupted restore or recovery has written. The marker goes last, so that no node can start on the remains. */
export async function clearRestore(directory: DataDirectory): Promise<void> {
  const files = [siteKeyFile, copiedTablesName].flatMap((name) => [name, `${name}.new`]);
  const names = [logFolder, snapshotFolder, savedSessionsName, ...files, damageNotesName, recoveredMarker, unfinishedRestore];
  // The media folder itself may be a mount point or a link.
  const media = (await exists(directory.inside('media'))) ? await listMedia(directory.path) : [];
  for (const path of [...media, ...names.map((name) => directory.inside(name))])
    await rm(path, { recursive: true, force: true, maxRetries: 5 });
  await rmdir(directory.inside('media')).catch(() => undefined);
}

/** Returns false if the log has lost commits. */
async function markRewound(folder: string, { manifest }: UnpackedBackup, clock: Clock, logger: Logger): Promise<boolean> {
  if (await hasLostCommits(folder, manifest)) return false;
  const log = await openLmdbLog({ eventTypes, directory: folder, random: systemRandom, logger });
  await recordRewind(log, 'restore', clock).finally(() => log.close());
  return true;
}
