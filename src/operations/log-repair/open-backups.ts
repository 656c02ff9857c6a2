import { open, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { StoreAddress } from '../../config/addresses/media-store.ts';
import { logFileName } from '../../events/lmdb/log.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { readSiteKey, siteKeyFile } from '../../platform/disk/site-key-file.ts';
import { findBackups, nameOfBackup, type Backup } from '../backup/find-backups.ts';
import { unpack } from '../backup/unpack.ts';
import { listSalvageableBackups, salvageFullBackup } from '../continuous-backup/format/full-backups.ts';
import type { Snapshot } from '../continuous-backup/format/names.ts';
import { isSeriesOfLog } from '../continuous-backup/format/series.ts';
import type { ContinuousBackup } from '../continuous-backup/read/location.ts';
import { UnreadableFile } from '../continuous-backup/store/backup-store.ts';
import type { RecoveryContext } from '../recover/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { fillGaps } from './commits.ts';
import { downloadCommits } from './copied-commits.ts';
import { openDamagedLog } from './damaged-log.ts';
import type { OpenBackup } from './plan-repair.ts';
import { createFolder, requireSpaceForCopy } from './replace-file.ts';
import { anyCommit, type Unread } from './unread-backups.ts';

interface Context extends RecoveryContext {
  readonly onUnread: (unread: Unread) => void;
}

/** A continuous backup is tried once with each of its full backups, or once without if it has none. */
type Candidate = string | { readonly series: ContinuousBackup; readonly full: Snapshot | undefined };

/**
 * Unpacks the log of one backup after another. Each commit has a checksum, so whatever a damaged backup yields can be used. What cannot be
 * read is reported, and passed over.
 */
export async function* openBackups(
  locations: readonly (string | StoreAddress)[],
  scratch: string,
  context: Context,
): AsyncGenerator<OpenBackup> {
  let count = 0;
  for (const location of locations)
    for (const backup of await listBackups(location, context))
      for (const candidate of (await listCandidates(backup).catch(passOver(backup, context))) ?? []) {
        await requireSpaceForCopy(dirname(scratch));
        const folder = await createFolder(join(scratch, `backup-${(count += 1)}`));
        const opened = await openCandidate(candidate, folder, context).catch(passOver(backup, context));
        if (opened) yield { ...opened, name: nameOfBackup(backup) };
      }
}

/** An empty location is out of reach too. It looks like a disk that is not mounted, and nothing proves that it never had a backup. */
async function listBackups(location: string | StoreAddress, { config, ports, operation, onUnread }: Context): Promise<Backup[]> {
  const onUnavailable = ({ message }: OperationFailed) => onUnread({ problem: message, mayHave: anyCommit });
  try {
    return await findBackups(location, {
      ...ports,
      signal: operation.signal,
      retriesItself: true,
      onUnavailable,
      backupTo: config.backupTo,
    });
  } catch (error) {
    if (!(error instanceof OperationFailed)) throw error;
    onUnavailable(error);
    return [];
  }
}

async function listCandidates(series: Backup): Promise<Candidate[]> {
  if (typeof series === 'string') return [series];
  const fulls = series.isFullBackupNamed ? series.fullBackups : await listSalvageableBackups(series.store);
  return fulls.length > 0 ? fulls.map((full) => ({ series, full })) : [{ series, full: undefined }];
}

/** Rethrows the failures that are not the backup's. */
function passOver(backup: Backup, { operation, onUnread }: Context): (error: unknown) => undefined {
  return (error) => {
    operation.signal.throwIfAborted();
    const isOfFile = error instanceof OperationFailed && ['NO_SUCH_FILE', 'NO_PERMISSION'].includes(error.code);
    const isOfStore = error instanceof MediaStoreUnavailable || (error as NodeJS.ErrnoException).syscall === 'scandir';
    if (!isOfFile && !isOfStore && !(error instanceof OperationFailed && error.code === 'BACKUP_NEWER')) throw error;
    onUnread({ problem: `${isOfFile ? '' : `${nameOfBackup(backup)}: `}${(error as Error).message}`, mayHave: anyCommit });
  };
}

async function openCandidate(candidate: Candidate, folder: string, context: Context): Promise<Omit<OpenBackup, 'name'>> {
  const { config, operation, stack } = context;
  if (typeof candidate === 'string') await unpackLog(candidate, folder, context);
  const copied = typeof candidate === 'string' ? undefined : await download(candidate, folder, context);
  if (copied) stack.push('copied commits', copied.close);
  const log = await openDamagedLog(folder, operation.signal);
  stack.push('backup', log.close);
  const readKey = (directory: string) => readSiteKey({ directory }).catch(() => undefined);
  const ourKey = await readKey(config.dataDirectory);
  return {
    log: { ...(copied ? fillGaps(log, copied) : log), descriptor: log.descriptor },
    isOfLog: (id) => typeof candidate !== 'string' && isSeriesOfLog(candidate.series.name, id),
    hasOtherKey: ourKey !== undefined && ourKey !== ((await readKey(folder)) ?? ourKey),
    discard: () => Promise.all([log.close(), copied?.close()]).then(() => rm(folder, { recursive: true })),
  };
}

/** Unpacks the full backup's log into `folder`. Returns the commits after it, or all if it is damaged. */
async function download({ series, full }: Exclude<Candidate, string>, folder: string, context: Context) {
  let isSound = true;
  function onUnread({ problem, mayHave }: Unread): void {
    isSound = false;
    context.onUnread({ problem: `${nameOfBackup(series).replace(/\/$/, '')}/${problem}`, mayHave });
  }
  if (full) {
    const archive = join(folder, 'download.tar.gz');
    const file = await open(archive, 'w', 0o600);
    const onUnreadable = ({ message }: UnreadableFile) => onUnread({ problem: message, mayHave: { after: 0, last: full.mark.commit } });
    try {
      for await (const fault of salvageFullBackup(series.store, full, (chunk) => file.appendFile(chunk)))
        if (fault instanceof UnreadableFile) onUnreadable(fault);
        else onUnread({ problem: `${fault} is missing or damaged` });
    } catch (error) {
      if (!(error instanceof UnreadableFile)) throw error;
      onUnreadable(error);
    } finally {
      await file.close();
    }
    await unpackLog(archive, folder, context);
    await rm(archive);
  }
  const after = full && isSound ? full.mark.commit : 0;
  return downloadCommits(series, { after, path: join(folder, 'commits'), onUnread }, context.operation);
}

/** This skips the other entries, and then reports them as damage. */
async function unpackLog(file: string, folder: string, { operation }: Context): Promise<void> {
  await unpack(file, folder, (name) => [logFileName, siteKeyFile].includes(name), { operation }).catch((error: unknown) => {
    if (!(error instanceof OperationFailed && error.code === 'BACKUP_DAMAGED')) throw error;
  });
}
