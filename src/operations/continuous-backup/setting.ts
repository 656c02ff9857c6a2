import { rm } from 'node:fs/promises';
import { sep } from 'node:path';
import { ConfigError, type Config } from '../../config/config.ts';
import { forgetProgress } from '../../network/instance/continuous-backup/table.ts';
import type { Node } from '../../node/node.ts';
import { requireReadSide } from '../runtime/operation.ts';
import { stagingFolder } from './write/source.ts';

/** @throws {ConfigError} */
export function checkBackupSetting({ backupTo, logEngine, dataDirectory }: Config): void {
  if (backupTo === undefined) return;
  if (logEngine === 'eventstoredb')
    throw new ConfigError('STARLING_BACKUP_TO: a log in EventStoreDB has no continuous backup: schedule "starling backup" instead');
  if ('folder' in backupTo && (backupTo.folder + sep).startsWith(dataDirectory + sep))
    throw new ConfigError(
      'STARLING_BACKUP_TO: a backup inside the data directory would be lost with it: name a path outside it, on another disk, or a bucket',
    );
}

/** Starts the continuous backup of a gateway, if it has one. Returns a function that stops it. */
export async function applyBackupSetting(node: Node, config: Config): Promise<(() => Promise<void>) | undefined> {
  // A killed server may have left a backup here, which erasure would not reach.
  await rm(node.directory.inside(stagingFolder), { recursive: true, force: true });
  if (!node.roles.includes('gateway')) return undefined;
  if (config.backupTo) return (await import('./service.ts')).startContinuousBackup(node, config.backupTo, config);
  await forgetProgress(requireReadSide(node).database);
  return undefined;
}
