import { mkdir, readdir, realpath, stat } from 'node:fs/promises';
import { dirname, sep } from 'node:path';
import { wasOnOtherDisk } from '../../../network/instance/continuous-backup/table.ts';
import { isSeriesOfLog } from '../format/series.ts';
import { onBackupDisk } from '../store/folder-store.ts';
import type { ContinuousSource } from './source.ts';

/** Creates the folder of a location. Returns whether it is on the disk of the data directory. */
export async function prepareFolder(
  folder: string,
  { dataDirectory, database, log }: ContinuousSource,
  signal: AbortSignal,
): Promise<boolean> {
  const { path, device, names } = await onBackupDisk(() => describe(folder), signal);
  if ((path + sep).startsWith((await realpath(dataDirectory)) + sep))
    throw new Error('it leads into the data directory: choose another disk or a bucket');
  const sharesDisk = device === (await stat(dataDirectory)).dev;
  if (sharesDisk && !names?.some((name) => isSeriesOfLog(name, log.id)) && (await wasOnOtherDisk(database, folder)))
    throw new Error('its disk is no longer mounted: mount it, or choose another path');
  if (names === undefined) await onBackupDisk(() => mkdir(folder, { mode: 0o700 }), signal);
  return sharesDisk;
}

/** Describes the parent, without `names`, if the folder does not exist. */
async function describe(folder: string) {
  const ifMissing = (cause: NodeJS.ErrnoException) => (cause.code === 'ENOENT' ? undefined : Promise.reject(cause));
  const names = await readdir(folder).catch(ifMissing);
  const path = await realpath(names ? folder : dirname(folder)).catch(ifMissing);
  if (path === undefined) throw new Error(`${dirname(folder)} does not exist: create it, or mount its disk`);
  return { path, device: (await stat(path)).dev, names };
}
