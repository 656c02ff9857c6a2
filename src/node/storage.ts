import { stat } from 'node:fs/promises';
import type { Config } from '../config/config.ts';
import { limits } from '../config/limits.ts';
import type { EventLog } from '../events/event-log.ts';
import { settlesWithin, type Clock } from '../platform/clock.ts';
import { logFolder, postgresFolder, type DataDirectory } from '../platform/disk/data-directory.ts';
import { diskUsage } from '../platform/disk/disk-space.ts';

export type Store = 'log' | 'database' | 'media';
export type StoreFolders = Readonly<Partial<Record<Store, string | undefined>>>;

/** The space on a disk or in a NATS stream. */
export interface Storage {
  readonly kind: 'disk' | 'stream';
  /** A folder on the disk, or the name of the stream. */
  readonly name: string;
  readonly stores: readonly Store[];
  readonly usedBytes: number;
  /** Null for a stream without `max_bytes`, because NATS does not report its servers' free space to clients. */
  readonly freeBytes: number | null;
  readonly isLow: boolean;
}

/** An unresponsive network file system or NATS server must not block a status report or a scrape. */
const measureTimeoutMs = 2_000;

export const mediaFolderOf = (media: Config['media']): string | undefined => (media && 'folder' in media ? media.folder : undefined);

/** Each store is measured separately, because its folder can be a mount point or a link. */
export function storeFoldersOf({ directory, media }: { readonly directory: DataDirectory; readonly media: Config['media'] }): StoreFolders {
  return { log: directory.inside(logFolder), database: directory.inside(postgresFolder), media: mediaFolderOf(media) };
}

/** Omits whatever cannot be measured, such as the missing folder of a store that is on another server. */
export async function measureStorage(log: EventLog, folders: StoreFolders, clock: Clock): Promise<Storage[]> {
  async function orOmit<T>(measuring: Promise<T>): Promise<T | undefined> {
    const result = measuring.catch(() => undefined);
    return (await settlesWithin(measureTimeoutMs, result, clock)) ? result : undefined;
  }
  const [stream, ...disks] = await Promise.all([
    orOmit(measureStream(log)),
    ...(['log', 'database', 'media'] as const).map((store) => orOmit(measureDisk(store, folders[store]))),
  ]);
  const byDevice = new Map<number, Storage>();
  for (const { device, ...disk } of disks.filter((each) => each !== undefined)) {
    const shared = byDevice.get(device);
    byDevice.set(device, shared ? { ...shared, stores: [...shared.stores, ...disk.stores] } : disk);
  }
  return [...byDevice.values(), ...(stream ? [stream] : [])];
}

export function isDiskLow({ usedBytes, freeBytes }: { readonly usedBytes: number; readonly freeBytes: number }): boolean {
  const share = ((usedBytes + freeBytes) * limits.lowDiskPercent) / 100;
  return freeBytes < Math.min(Math.max(share, limits.lowDiskBytesMin), limits.lowDiskBytesMax);
}

async function measureDisk(store: Store, folder: string | undefined): Promise<(Storage & { readonly device: number }) | undefined> {
  if (folder === undefined) return undefined;
  const { dev: device } = await stat(folder);
  const usage = await diskUsage(folder);
  // Some FUSE file systems report no size.
  if (usage.usedBytes + usage.freeBytes === 0) return undefined;
  return { device, kind: 'disk', name: folder, stores: [store], ...usage, isLow: isDiskLow(usage) };
}

async function measureStream(log: EventLog): Promise<Storage | undefined> {
  const capacity = await log.capacity?.();
  return capacity && { kind: 'stream', stores: ['log'], ...capacity };
}
