import { ensureSoundIndex } from '../../events/lmdb/backup/copy-file.ts';
import { logFileName, openLmdbLog } from '../../events/lmdb/log.ts';
import { eventTypes } from '../../network/events.ts';
import { siteKeyFile } from '../../platform/disk/site-key-file.ts';
import type { Logger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import type { OperationContext } from '../runtime/context.ts';
import { damagedBackupError, manifestName, verifyManifest, type Manifest } from './manifest.ts';
import { isImageEntry, verifyImages } from './saved-images.ts';
import { checkReadModels, isSnapshotEntry, type CheckedSnapshots } from './saved-read-models.ts';
import { savedSessionsName } from './saved-sessions.ts';
import { unpack } from './unpack.ts';
import { hasLostCommits } from './describe-copy.ts';

export interface UnpackedBackup {
  readonly manifest: Manifest;
  readonly snapshots: CheckedSnapshots;
  readonly continuous?: ContinuousDetails;
}

/** What an operator must know about a restore from a continuous backup. */
export interface ContinuousDetails {
  readonly folder: string;
  readonly stateTablesAt: string;
  /** Why newer full backups were passed over. */
  readonly damagedFullBackups: readonly string[];
  /** Why media files or copies of the state tables were passed over, although they may be sound. */
  readonly unreadFiles: readonly string[];
  /** Commits that the server had copied, but that are in or after a missing or damaged file. */
  readonly lostCommits: number;
  readonly missingImages: number;
  /** True if the log has content that was erased later, because an older full backup was named. */
  readonly predatesErasure: boolean;
}

export interface UnpackOptions {
  readonly withoutReadModels: boolean;
  readonly logger: Logger;
  readonly operation?: OperationContext;
}

/**
 * Unpacks a backup file into an empty folder, and checks all its parts.
 * @throws {OperationFailed}
 */
export async function unpackFile(
  file: string,
  folder: string,
  { withoutReadModels, logger, operation }: UnpackOptions,
): Promise<UnpackedBackup> {
  const isKnown = (name: string) => [manifestName, logFileName, savedSessionsName, siteKeyFile].includes(name) || isImageEntry(name);
  await unpack(file, folder, isKnown, { isOptional: isSnapshotEntry, skipOptional: withoutReadModels, operation });
  operation?.report({ phase: 'checking the backup', done: 0, total: 0, unit: 'files' });
  const manifest = await verifyManifest(folder, [logFileName, savedSessionsName]);
  if (manifest.pictures) await verifyImages(folder);
  await ensureSoundIndex({ eventTypes, directory: folder, signal: operation?.signal });
  const isLogDamaged = await hasLostCommits(folder, manifest);
  const log = await openLmdbLog({ eventTypes, directory: folder, readOnly: true, random: systemRandom, logger });
  try {
    if (log.id !== manifest.logId || log.commitCount !== manifest.commits) throw damagedBackupError('the log does not match the manifest');
    return {
      manifest,
      snapshots: await checkReadModels(folder, withoutReadModels ? { ...manifest, readModels: [] } : manifest, log, isLogDamaged),
    };
  } finally {
    await log.close();
  }
}
