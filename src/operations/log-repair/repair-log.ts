import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { noteLogRepaired } from '../../network/instance/damage/notes.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { logFolder, openDataDirectory, requireDataDirectory } from '../../platform/disk/data-directory.ts';
import { findLockHolder } from '../../platform/disk/directory-lock.ts';
import { createPrivateFile } from '../../platform/disk/private-file.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { assertDatabaseMatchesLog } from '../../projections/runner/checkpoints.ts';
import { parseSystemAddress } from '../log-copy/system-location.ts';
import type { RecoveryContext } from '../recover/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { openDamagedLog } from './damaged-log.ts';
import { openBackups } from './open-backups.ts';
import { planRepair, type RepairFindings } from './plan-repair.ts';
import { openOriginalReadModels, openReadModels, openSavedReadModels } from './read-models.ts';
import { requireRememberedDatabase } from './remembered-database.ts';
import { createFolder, replaceLogFile, requireSpaceForCopy, scratchFolder, writeVerified } from './replace-file.ts';
import { findLocations } from './locations.ts';
import { outOfReach, requireReachable, type Unread } from './unread-backups.ts';
import { renewalMarkerOf } from '../continuous-backup/write/source.ts';
import { readOriginalId, recordPendingRewind } from '../backup/pending-rewind.ts';
import { openLmdbLog } from '../../events/lmdb/log.ts';
import { eventTypes } from '../../network/events.ts';
import { snapshotFolder } from '../../projections/snapshot/format.ts';

// A repair writes a whole new log beside the damaged one, reads it back, and renames it into place. It never resumes, and can be repeated.

export interface RepairRequest {
  readonly from: readonly string[];
  readonly isDryRun: boolean;
  readonly mayGiveUp: boolean;
  /** The URL of the database of the site whose damaged backup was restored here, if that has no snapshots of its read models. */
  readonly originalDatabase?: string | undefined;
}

export interface RepairReport extends RepairFindings {
  readonly isRepaired: boolean;
  /** The backups and files that could not be read, each with its reason. */
  readonly unread: readonly string[];
  /** Why the read models could not be consulted. */
  readonly databaseFailure: string | undefined;
  /** True for a restored log that was not compared with the read models of its original. */
  readonly lacksOriginalDatabase: boolean;
}

/** This file exists from giving up commits until the read models have been rebuilt without them. */
export const replayMarkerOf = (dataDirectory: string): string => join(dataDirectory, logFolder, 'replay-needed');

/**
 * Repairs the embedded log of a stopped site.
 * @throws {OperationFailed}
 * @throws {DataDirectoryError}
 */
export async function repairLog(request: RepairRequest, context: Omit<RecoveryContext, 'stack'>): Promise<RepairReport> {
  const { config, ports } = context;
  const { dataDirectory } = config;
  if (config.logEngine !== 'lmdb' || (await parseSystemAddress(dataDirectory, config)).engine !== 'lmdb')
    throw new OperationFailed('BAD_REQUEST', 'only the embedded event log can be repaired. For a cluster, see docs/running/repair.md');
  await requireDataDirectory(dataDirectory);
  const pid = await findLockHolder(dataDirectory);
  if (pid !== undefined)
    throw new OperationFailed('BAD_REQUEST', `Starling is running on ${dataDirectory} (pid ${pid}): stop it, and run the command again`);
  const stack = createShutdownStack(ports.logger);
  return repair(request, { ...context, stack }).finally(() => stack.stop());
}

async function repair({ from, isDryRun, mayGiveUp, originalDatabase }: RepairRequest, context: RecoveryContext): Promise<RepairReport> {
  const { config, ports, operation, stack } = context;
  const directory = await openDataDirectory(config.dataDirectory);
  stack.push('data directory', () => directory.release());
  const folder = await createFolder(directory.inside(logFolder));
  const scratch = join(folder, scratchFolder);
  const removeScratch = () => rm(scratch, { recursive: true, force: true });
  await removeScratch();
  await createFolder(scratch);
  stack.push('scratch folder', removeScratch);

  const originalId = await readOriginalId(directory.path);
  const original = originalDatabase === undefined ? undefined : await openOriginalReadModels(originalDatabase, originalId, context);
  let databaseFailure: string | undefined;
  // The same disk may have damaged the database, which cannot be rebuilt until the log is sound.
  const own = original
    ? undefined
    : await openReadModels(directory, context).catch((error: Error) => void (databaseFailure = error.message));
  const damaged = await openDamagedLog(folder, operation.signal);
  stack.push('damaged log', damaged.close);
  if (!original && !own) await requireRememberedDatabase(damaged, context);
  const storedId = damaged.descriptor?.id;
  if (own && storedId && !isAlike(storedId, own.logId)) await assertDatabaseMatchesLog(own.database, storedId);
  const isRestored = originalId !== undefined && storedId !== undefined;
  const readModels = original ?? own ?? (isRestored ? await openSavedReadModels(directory, storedId, context) : undefined);

  const { locations, unavailable } = await findLocations(from, config, readModels, damaged);
  const unread: Unread[] = [];
  const sources = {
    damaged,
    backups: openBackups(locations, scratch, { ...context, onUnread: (each) => void unread.push(each) }),
    readModels,
    originalId,
    now: Math.floor(ports.clock.now()),
  };
  const { commits, descriptor, findings } = await planRepair(sources, operation).catch((error: unknown) => {
    const unreachable = unread.filter(({ mayHave }) => mayHave);
    throw error instanceof OperationFailed && error.code === 'LOG_UNREPAIRABLE' && unreachable.length > 0 ? outOfReach(unreachable) : error;
  });
  requireReachable(unread, findings);
  if ((findings.loss || findings.isEndInDoubt) && databaseFailure !== undefined)
    throw new OperationFailed(
      'LOG_UNREPAIRABLE',
      `commits may be lost, and the database, which knows about them, cannot be opened (${databaseFailure}). Make it available, or replace it with an empty one. Nothing was changed`,
    );
  // A restored log remembers the backup of its original, which may be on another machine.
  if (findings.loss && unavailable !== undefined && originalId === undefined)
    throw new OperationFailed(
      'LOG_UNREPAIRABLE',
      `commits are lost that the continuous backup in ${unavailable} may have. Make it available: mount its disk, or set STARLING_BACKUP_TO with its credentials. If it is lost too, set STARLING_BACKUP_TO to none. Nothing was changed`,
    );
  if (findings.isEndUnknown && findings.backups.some(({ taken }) => taken.some((number) => number >= damaged.last)))
    throw new OperationFailed(
      'LOG_UNREPAIRABLE',
      'nothing shows how the event log ended, so a repair could revive what was deleted or erased after the backup. If the site has a database, set DATABASE_URL. Otherwise, go back to your newest backup with "starling restore". Nothing was changed',
    );
  const problems = [...new Set(unread.map(({ problem }) => problem))];
  const report = { ...findings, unread: problems, databaseFailure, lacksOriginalDatabase: originalId !== undefined && !readModels };
  if (isDryRun || (findings.loss && !mayGiveUp)) return { ...report, isRepaired: false };

  await requireSpaceForCopy(folder);
  await writeVerified(commits, descriptor, scratch, context);
  operation.signal.throwIfAborted();
  if (findings.loss) {
    await rm(directory.inside('snapshots'), { recursive: true, force: true });
    for (const marker of [replayMarkerOf, renewalMarkerOf]) createPrivateFile(marker(directory.path));
    for (const path of [directory.path, folder]) await syncPath(path);
  }
  await replaceLogFile(folder, scratch);
  // They have rows of the commits that were given up.
  if (findings.loss) await rm(directory.inside(snapshotFolder), { recursive: true, force: true });
  await noteLogRepaired(directory.path, ports.clock);
  if (originalId !== undefined) {
    const log = await openLmdbLog({ eventTypes, directory: folder, ...ports });
    await recordPendingRewind(directory.path, log, ports.clock).finally(() => log.close());
  }
  return { ...report, isRepaired: true };
}

/** Log ids are random, so two that differ in one character are one id and its damaged copy. */
const isAlike = (one: string, other: string): boolean => one.split('').filter((character, index) => character !== other[index]).length <= 1;
