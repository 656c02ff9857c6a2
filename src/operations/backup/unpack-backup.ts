import { assembleBackup } from '../continuous-backup/read/assemble.ts';
import { UnreadableFile } from '../continuous-backup/store/backup-store.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { nameOfBackup, type Backup } from './find-backups.ts';
import { unpackFile, type UnpackedBackup, type UnpackOptions } from './unpack-file.ts';

export type { UnpackedBackup };

/**
 * Unpacks a backup of either kind into an empty folder, and checks all its parts.
 * @throws {OperationFailed}
 */
export async function unpackBackup(backup: Backup, folder: string, options: UnpackOptions): Promise<UnpackedBackup> {
  if (typeof backup === 'string') return unpackFile(backup, folder, options);
  const { operation = { signal: new AbortController().signal, report: () => undefined } } = options;
  return assembleBackup(backup, folder, { ...options, operation }).catch((cause: NodeJS.ErrnoException) => {
    if (cause instanceof UnreadableFile)
      throw new OperationFailed(
        'BACKUP_UNAVAILABLE',
        `${nameOfBackup(backup)}: ${cause.message}. Run the command again once it can be read`,
        { cause },
      );
    if (cause.code !== 'ENOSPC') throw cause;
    throw new OperationFailed('DISK_FULL', `the disk is full at ${folder}: free some space and run the command again`, { cause });
  });
}
