import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { StoreAddress } from '../../config/addresses/media-store.ts';
import { logFileName } from '../../events/lmdb/log.ts';
import { findBackups, nameOfBackup, type Backup } from '../backup/find-backups.ts';
import { unpack } from '../backup/unpack.ts';
import { unpackBackup } from '../backup/unpack-backup.ts';
import type { RecoveryContext } from '../recover/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { openDamagedLog, type DamagedLog } from './damaged-log.ts';
import { createFolder, requireSpaceForCopy } from './replace-file.ts';
import { readSiteKey, siteKeyFile } from '../../platform/disk/site-key-file.ts';

export interface OpenBackup {
  readonly name: string;
  readonly log: DamagedLog;
  /** True if its site key is not this site's. */
  readonly hasOtherKey?: boolean;
  /** Frees its disk space early. */
  discard(): Promise<void>;
}

/** Unpacks the log of one backup after another. Each commit has a checksum, so whatever a damaged backup yields can be used. */
export async function* openBackups(
  locations: readonly (string | StoreAddress)[],
  scratch: string,
  context: RecoveryContext,
): AsyncGenerator<OpenBackup> {
  const { config, operation, stack } = context;
  const readKey = (directory: string) => readSiteKey({ directory }).catch(() => undefined);
  const ourKey = await readKey(config.dataDirectory);
  let count = 0;
  for (const location of locations)
    for (const backup of await listBackups(location, context)) {
      await requireSpaceForCopy(dirname(scratch));
      const folder = await createFolder(join(scratch, `backup-${(count += 1)}`));
      await unpackLog(backup, folder, context).catch((error: unknown) => {
        // A backup that is merely out of reach must not lead to giving up its commits.
        if (!(error instanceof OperationFailed && error.code === 'BACKUP_DAMAGED')) throw error;
      });
      const log = await openDamagedLog(folder, operation.signal);
      stack.push('backup', log.close);
      const hasOtherKey = ourKey !== undefined && ourKey !== ((await readKey(folder)) ?? ourKey);
      yield { name: nameOfBackup(backup), log, hasOtherKey, discard: () => log.close().then(() => rm(folder, { recursive: true })) };
    }
}

/** The configured location is empty if the log was damaged before its first backup. An empty one that the operator typed is a mistake. */
async function listBackups(location: string | StoreAddress, { config, ports, operation }: RecoveryContext): Promise<Backup[]> {
  try {
    return await findBackups(location, { ...ports, signal: operation.signal, backupTo: config.backupTo });
  } catch (error) {
    if (typeof location === 'string' || !(error instanceof OperationFailed && error.code === 'NO_BACKUP')) throw error;
    ports.logger.warn({}, error.message);
    return [];
  }
}

async function unpackLog(backup: Backup, folder: string, { ports, operation }: RecoveryContext): Promise<void> {
  // This skips the other entries, and then reports them as damage.
  if (typeof backup === 'string') await unpack(backup, folder, (name) => [logFileName, siteKeyFile].includes(name), { operation });
  else await unpackBackup(backup, folder, { withoutReadModels: true, logger: ports.logger, operation });
}
