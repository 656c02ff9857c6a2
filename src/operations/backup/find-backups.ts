import { existsSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { nameOfStore, parseStoreAddress, type StoreAddress } from '../../config/addresses/media-store.ts';
import { UsageError } from '../../config/usage-error.ts';
import { chooseSeries, noBackupIn, readLocation, type ContinuousBackup, type LocationOptions } from '../continuous-backup/read/location.ts';
import { subfolder } from '../continuous-backup/store/open-store.ts';
import { seriesPattern } from '../continuous-backup/format/series.ts';
import { versionFile } from '../../platform/disk/format-version.ts';
import { hasCredentials, parseBackupAddress } from '../../config/addresses/backup-location.ts';

/** The path of a backup file, or a continuous backup. */
export type Backup = string | ContinuousBackup;

/** What the operator typed, or the setting `backupTo`. */
type Location = string | StoreAddress;

/** Stands for STARLING_BACKUP_TO, so that a bucket's secret need not be typed. A folder in the location can follow it. */
export const configuredBackup = 'backup:';

interface Options extends LocationOptions {
  readonly backupTo?: StoreAddress | undefined;
}

/** Tells a backup from the other sources of a recovery. */
export async function isBackupLocation(text: string): Promise<boolean> {
  if (text.startsWith(configuredBackup) || /^(?:https?|s3):\/\//.test(text)) return true;
  if (hasCredentials(text) && !/^(?:lmdb|cluster):/.test(text) && !existsSync(text)) return true;
  const names = await readdir(text).catch((): string[] => []);
  return (
    names.some((name) => ['full', 'backup.json'].includes(name) || RegExp(`^${seriesPattern}$`).test(name)) && !names.includes(versionFile)
  );
}

/**
 * Lists everything that a repair can try, newest first: the file, or the series of each server, even if it has no full backup.
 * `record.namespace` tells which site a continuous backup belongs to.
 * @throws {OperationFailed}
 * @throws {UsageError}
 */
export async function findBackups(location: Location, options: Options): Promise<Backup[]> {
  const address = await resolve(location, options);
  return typeof address === 'string' ? [address] : readLocation(address, options);
}

/**
 * Returns the one backup to restore.
 * @throws {OperationFailed}
 * @throws {UsageError}
 */
export async function chooseBackup(location: Location, options: Options): Promise<Backup> {
  const address = await resolve(location, options);
  if (typeof address === 'string') return address;
  const complete = (await readLocation(address, options)).filter(({ fullBackups }) => fullBackups.length > 0);
  if (complete.length === 0) throw noBackupIn(address);
  return chooseSeries(complete);
}

/** Without credentials. */
export const nameOfBackup = (backup: Backup): string => (typeof backup === 'string' ? backup : nameOfStore(backup.address));

/** Returns the path of a backup file, or the address of a continuous backup. */
async function resolve(location: Location, options: Options): Promise<string | StoreAddress> {
  const address = typeof location === 'string' ? parseBackupLocation(location, options) : location;
  return 'folder' in address && !(await stat(address.folder).catch(() => undefined))?.isDirectory() ? address.folder : address;
}

/** @throws {UsageError} */
export function parseBackupLocation(text: string, { backupTo }: Pick<Options, 'backupTo'>): StoreAddress {
  if (text.startsWith(configuredBackup) && !hasCredentials(text) && !existsSync(text)) {
    if (backupTo === undefined) throw new UsageError('name a backup file, a directory or an S3 URL, or set STARLING_BACKUP_TO');
    const folder = text.slice(configuredBackup.length).replaceAll(/^\/|\/$/g, '');
    return folder === '' ? backupTo : subfolder(backupTo, folder);
  }
  try {
    return existsSync(text) ? parseStoreAddress(text) : parseBackupAddress(text);
  } catch (cause) {
    throw new UsageError(`the location of the backup is invalid: ${(cause as Error).message}`);
  }
}
