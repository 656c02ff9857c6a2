import { nameOfStore, type StoreAddress } from '../../../config/addresses/media-store.ts';
import { counted } from '../../../text/counted.ts';
import { formatMinute } from '../../../text/minute.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { markPattern, timePattern } from '../format/names.ts';
import { describeEnd, listSeries, seriesPattern, summarize, type Series, type SeriesSummary } from '../format/series.ts';
import { openBackupStore, type StoreOptions } from '../store/open-store.ts';
import { limits } from '../../../config/limits.ts';

/** A series to read. Its `fullBackups` are tried in order. */
export interface ContinuousBackup extends SeriesSummary {
  /** The other series of the site. A restored server may have been lost before it had copied their media into its own. */
  readonly relatives: readonly SeriesSummary[];
  /** True if the address names one of the full backups. */
  readonly isFullBackupNamed: boolean;
}

export interface LocationOptions extends StoreOptions {
  /** If this is given, a series that cannot be listed does not hide the others. */
  readonly onUnavailable?: (failure: OperationFailed, series: Series) => void;
}

const narrowed = new RegExp(`(?<=^|/)(${seriesPattern})(?:/full/(${timePattern}_${markPattern}))?/?$`);

/**
 * Returns the series, newest first, even if they have no full backup. The address can also name one series, or one of its full backups.
 * @throws {OperationFailed} if there is none.
 */
export async function readLocation(address: StoreAddress, options: LocationOptions): Promise<ContinuousBackup[]> {
  const path = 'folder' in address ? address.folder : (address.prefix ?? '');
  const [, seriesName, fullId] = narrowed.exec(path) ?? [];
  const location = 'folder' in address ? { folder: path.replace(narrowed, '') } : { ...address, prefix: path.replace(narrowed, '') };
  const isWanted = ({ name }: Series) => name === (seriesName ?? name);
  function explain(where: StoreAddress, cause: unknown): OperationFailed {
    if (options.signal?.aborted) throw cause;
    if (cause instanceof OperationFailed) return cause;
    return new OperationFailed('BACKUP_UNAVAILABLE', `cannot read ${nameOfStore(where)}: ${(cause as Error).message}`, { cause });
  }

  const listed = await listSeries(location, options).catch((cause: unknown) => Promise.reject(explain(address, cause)));
  const all: SeriesSummary[] = [];
  // Someone may have copied the contents of a series into a folder with another name.
  for (const series of listed.length > 0 ? listed : [{ name: '', address, store: openBackupStore(address, options) }])
    try {
      all.push(await summarize(series));
    } catch (cause) {
      const failure = explain(series.address, cause);
      if (isWanted(series) && !options.onUnavailable) throw failure;
      if (isWanted(series)) options.onUnavailable!(failure, series);
    }
  const found = all.flatMap((series) => {
    const fullBackups = series.fullBackups.filter(({ id }) => id === (fullId ?? id));
    const relatives = all.filter((other) => other !== series && other.record?.namespace === series.record?.namespace);
    if (!isWanted(series) || (fullId === undefined ? !series.end && !series.record : fullBackups.length === 0)) return [];
    return { ...series, fullBackups, relatives, isFullBackupNamed: fullId !== undefined };
  });
  if (found.length > 0) return found;
  throw noBackupIn(address);
}

export const noBackupIn = (address: StoreAddress): OperationFailed =>
  new OperationFailed(
    'NO_BACKUP',
    `${nameOfStore(address)} contains no complete continuous backup: give the location that the server had as STARLING_BACKUP_TO, or a backup file`,
  );

/**
 * Chooses the series that continues all the others. It never guesses, because the newest series may be that of a test copy, or of an
 * empty site that was started on the new disk.
 * @throws {OperationFailed} with the choices.
 */
export function chooseSeries(all: readonly ContinuousBackup[]): ContinuousBackup {
  // Until a server has missed its sign of life, it may only be idle.
  const seenAt = ({ record }: ContinuousBackup) => Date.parse(record?.seenAt ?? '');
  const succeeds = (next: ContinuousBackup, series: ContinuousBackup) =>
    next.record?.continues.includes(describeEnd(series)) && seenAt(next) - seenAt(series) > 2 * limits.backupUpkeepIntervalMs;
  const choices = all.filter((series) => !all.some((next) => succeeds(next, series)));
  if (choices.length === 1) return choices[0]!;
  const lines = choices.map(({ name, end, record }) => {
    const server = record ? `, from ${record.server}, active at ${formatMinute(Date.parse(record.seenAt))} UTC or up to an hour later` : '';
    return `\n  ${name}  ${counted(end!.commit, 'commit')}${server}`;
  });
  throw new OperationFailed(
    'BACKUP_AMBIGUOUS',
    `several servers have backed up to this location. Add one of these folders to its path or, if STARLING_BACKUP_TO is set, name it as backup:FOLDER.${lines.join('')}`,
  );
}
