import { isAbsolute } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { none, type Config } from '../../config/config.ts';
import { readBackupLocation } from '../../network/instance/continuous-backup/table.ts';
import { exists } from '../../platform/disk/exists.ts';
import { parseBackupLocation } from '../backup/find-backups.ts';
import type { Commits } from './commits.ts';
import type { ReadModels } from './read-models.ts';

interface Locations {
  /** In the order in which to try them. */
  readonly locations: readonly (string | StoreAddress)[];
  /** The site's continuous backup, if its credentials or its directory are missing. */
  readonly unavailable: string | undefined;
}

/** Adds the site's continuous backup to those that the operator has named. */
export async function findLocations(
  named: readonly string[],
  config: Config,
  readModels: ReadModels | undefined,
  damaged: Commits,
): Promise<Locations> {
  const locations: (string | StoreAddress)[] = [...named];
  const includes = (name: string) =>
    locations.some((each) => nameOfStore(typeof each === 'string' ? parseBackupLocation(each, config) : each) === name);
  if (config.backupTo && !includes(nameOfStore(config.backupTo))) locations.push(config.backupTo);
  if (config.stated.includes('backupTo') && !config.backupTo) return { locations, unavailable: undefined };

  // The database of an earlier release lacks the table.
  const saved = readModels && (await readBackupLocation(readModels.database).catch(() => undefined));
  const name = saved ?? findRemembered(damaged);
  if (name === none || includes(name)) return { locations, unavailable: undefined };
  if (isAbsolute(name) && (await exists(name))) return { locations: [...locations, { folder: name }], unavailable: undefined };
  return { locations, unavailable: name };
}

/** A damaged log cannot be read by stream. */
function findRemembered(damaged: Commits): string {
  for (let number = damaged.last; number >= 1; number -= 1)
    for (const event of damaged.at(number)?.events ?? [])
      if (event.type === 'SettingRemembered' && event.name === 'backupTo') return event.value;
  return none;
}
