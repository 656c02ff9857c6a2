import { isAbsolute } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { none } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import { readBackupLocation } from '../../network/instance/continuous-backup/table.ts';
import { rememberedSettings } from '../../network/instance/remembered-settings/setting.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { findBackups } from '../backup/find-backups.ts';
import type { Series } from '../continuous-backup/format/series.ts';
import { readLocation } from '../continuous-backup/read/location.ts';
import type { StoreOptions } from '../continuous-backup/store/open-store.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

export interface Backups {
  readonly backups: readonly (string | Series)[];
  /** Set if the site's own location is out of reach, and so may have any file. Names it, and says why. */
  readonly problem?: string;
}

interface Site {
  readonly database: Database;
  readonly log: EventLog;
}

/**
 * Lists the backups in `from`, or else in the site's own location. If that is empty, it is out of reach, because a disk that is not mounted
 * looks the same.
 * @throws {OperationFailed} if another location cannot be used.
 */
export async function listBackups(from: StoreAddress | undefined, site: Site, storeOptions: StoreOptions): Promise<Backups> {
  const own = await findOwnLocation(site);
  const location = from ?? (isAbsolute(own) ? { folder: own } : undefined);
  if (location === undefined)
    return { backups: [], ...(own !== none && { problem: `cannot read ${own}: set STARLING_BACKUP_TO with its credentials` }) };
  const isOwn = nameOfStore(location) === own;
  // A series whose commits or full backups cannot be listed may still yield its media.
  const unlisted: Series[] = [];
  const options = { ...storeOptions, onUnavailable: (_: unknown, series: Series) => unlisted.push(series) };
  try {
    // `findBackups` would take a missing directory for a backup file.
    return { backups: [...(await (isOwn ? readLocation(location, options) : findBackups(location, options))), ...unlisted] };
  } catch (error) {
    if (!(error instanceof OperationFailed)) throw error;
    if (error.code === 'NO_BACKUP' && unlisted.length > 0) return { backups: unlisted };
    if (!isOwn) throw error;
    return { backups: [], problem: error.code === 'NO_BACKUP' ? `the continuous backup in ${own} is missing or empty` : error.message };
  }
}

/** Returns its name, without credentials, or `none`. The log still knows it after the loss of the database. */
async function findOwnLocation({ database, log }: Site): Promise<string> {
  return (await readBackupLocation(database)) ?? (await rememberedSettings.read(log)).value.get('backupTo')?.value ?? none;
}
