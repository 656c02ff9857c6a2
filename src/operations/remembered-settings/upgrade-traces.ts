import { isAbsolute } from 'node:path';
import { readBackupLocation } from '../../network/instance/continuous-backup/table.ts';
import { isClosedByDefault } from '../../network/instance/new-site/setting.ts';
import type { RememberedSetting } from '../../network/instance/remembered-settings/setting.ts';
import { inspectDatabase } from '../../node/launch-database.ts';
import type { OpenedStores } from '../../node/launch.ts';
import { systemClock } from '../../platform/clock.ts';
import { postgresFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { Logger } from '../../platform/logger.ts';
import { isSeriesOfLog, listSeries, readRecord } from '../continuous-backup/format/series.ts';
import type { Start } from './plan.ts';

/** Returns what release 0.6.0, which remembered no settings, has left of those that this start omits. */
export async function findUpgradeTraces(start: Start, stores: OpenedStores, logger: Logger): Promise<RememberedSetting[]> {
  const { config, recorded, logId } = start;
  const { log, directory, database } = stores;
  if (config.stated.includes('backupTo') || recorded.has('backupTo') || database === undefined) return [];
  const hasDatabase = config.databaseUrl !== undefined || (await exists(directory.inside(postgresFolder)));
  if (!hasDatabase || (await log.tail()) === undefined || (await isClosedByDefault.read(log)).value) return [];
  const value = await inspectDatabase(database, logger, 'starling.continuous_backup', readBackupLocation);
  if (value === undefined) return [];
  const location = (isAbsolute(value) && isAbsolute(start.location) && (await findOtherWriter(value, start))) || start.location;
  return [{ type: 'SettingRemembered', name: 'backupTo', value, logId, location }];
}

/** A copy of a data directory has the same database. Returns the original's directory, as the backup names it. */
async function findOtherWriter(folder: string, { config, logId }: Start): Promise<string | undefined> {
  const options = { clock: systemClock, signal: new AbortController().signal };
  const all = await listSeries({ folder }, options).catch(() => []);
  const own = all.filter(({ name }) => isSeriesOfLog(name, logId));
  const records = await Promise.all(own.map(({ store }) => readRecord(store).catch(() => undefined)));
  const directories = records.flatMap((record) => / on [\w.-]+:(.+)$/.exec(record?.server ?? '')?.[1] ?? []);
  return directories.includes(config.dataDirectory) ? undefined : directories[0];
}
