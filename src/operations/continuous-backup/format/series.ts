import type { StoreAddress } from '../../../config/addresses/media-store.ts';
import type { Random } from '../../../platform/random.ts';
import { ifUnreadable, type BackupStore } from '../store/backup-store.ts';
import { openBackupStore, subfolder, type StoreOptions } from '../store/open-store.ts';
import { listFullBackups } from './full-backups.ts';
import { putJson, readJson } from './json.ts';
import { formatMark, formatTime, type Mark, type Snapshot } from './names.ts';
import { scanSegments } from './segments.ts';

/** The backups of one history. A restored server, or a copy of a data directory, writes a series of its own. */
export interface Series {
  readonly name: string;
  readonly address: StoreAddress;
  readonly store: BackupStore;
}

/** A restore works without this record. */
export interface ServerRecord {
  /** The same for a site and all its copies. */
  readonly namespace: string;
  /** Helps an operator to tell several series apart. */
  readonly server: string;
  /** Changes whenever a process takes the series over. */
  readonly writer: string;
  /** Renewed every hour, even by an idle server. */
  readonly seenAt: string;
  readonly retentionMs: number;
  /** The `describeEnd` of each series whose whole history this one contained when it began. */
  readonly continues: readonly string[];
}

export const recordName = 'server.json';
export const readRecord = (store: BackupStore): Promise<ServerRecord | undefined> => readJson(store, recordName);
export const putRecord = (store: BackupStore, record: ServerRecord): Promise<void> => putJson(store, recordName, record);

export const seriesPattern = String.raw`\d{8}T\d{6}Z-[0-9a-f]{8}-[0-9a-f]{4}`;
export const isSeriesOfLog = (name: string, logId: string): boolean => name.split('-')[1] === logId.slice(0, 8);

export function newSeriesName(time: number, logId: string, random: Random): string {
  return `${formatTime(time).slice(0, 15)}Z-${logId.slice(0, 8)}-${Buffer.from(random.bytes(2)).toString('hex')}`;
}

export function openSeries(location: StoreAddress, name: string, options: StoreOptions): Series {
  const address = subfolder(location, name);
  return { name, address, store: openBackupStore(address, options) };
}

/** Newest first. Other folders are ignored, so a location can be shared with other data. */
export async function listSeries(location: StoreAddress, options: StoreOptions): Promise<Series[]> {
  const names = (await Array.fromAsync(openBackupStore(location, options).listFolders())).filter((name) =>
    RegExp(`^${seriesPattern}$`).test(name),
  );
  return names.toSorted((a, b) => b.localeCompare(a)).map((name) => openSeries(location, name, options));
}

export interface SeriesSummary extends Series {
  readonly record: ServerRecord | undefined;
  readonly fullBackups: readonly Snapshot[];
  /** The end of the last segment. */
  readonly lastCopied: Mark | undefined;
  /** The last commit in a segment or a full backup. */
  readonly end: Mark | undefined;
}

export async function summarize(series: Series): Promise<SeriesSummary> {
  const [record, fullBackups] = [await readRecord(series.store).catch(ifUnreadable), await listFullBackups(series.store)];
  let lastCopied: Mark | undefined;
  for await (const { last } of scanSegments(series.store)) lastCopied = laterOf(lastCopied, last);
  return { ...series, record, fullBackups, lastCopied, end: laterOf(lastCopied, fullBackups[0]?.mark) };
}

export const laterOf = (a: Mark | undefined, b: Mark | undefined): Mark | undefined => (!a || (b && formatMark(b) > formatMark(a)) ? b : a);

/** Changes with any sign of life from the series' server. */
export const describeEnd = ({ name, end, record }: SeriesSummary): string => `${name} ${end?.commit} ${record?.seenAt}`;
