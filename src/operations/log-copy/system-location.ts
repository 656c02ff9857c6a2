import { realpath } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { StoreAddress } from '../../config/addresses/media-store.ts';
import { isSettingGiven, type Config } from '../../config/config.ts';
import { UsageError } from '../../config/usage-error.ts';
import { listImageIds } from '../../media/storage.ts';
import { logFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import { readSiteKey } from '../../platform/disk/site-key-file.ts';
import { findLocalCluster } from '../cluster/local-cluster.ts';
import { countNatsServers } from '../cluster/nats-servers.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { parseLogAddress, type LogAddress } from './log-address.ts';
import type { CopyPlan } from './plan.ts';

/** A system whose copies keep its positions. `cluster` is the directory of a `starling cluster`. */
export type SystemAddress = Exclude<LogAddress, { engine: 'eventstoredb' }> | { readonly engine: 'cluster'; readonly directory: string };

/** The log of a system, and the settings that may locate its other parts. */
export interface SystemLocation extends Pick<CopyPlan, 'databaseUrl' | 'media' | 'siteKey'> {
  readonly log: Exclude<LogAddress, { engine: 'eventstoredb' }>;
}

export const systemForms = 'a data directory, jetstream:SPACE, or cluster:DIRECTORY for the directory of "starling cluster"';

/**
 * An existing cluster directory is recognized without its prefix.
 * @throws {UsageError}
 */
export async function parseSystemAddress(text: string, config: Config): Promise<SystemAddress> {
  if (/^cluster:./.test(text)) return { engine: 'cluster', directory: resolve(text.slice('cluster:'.length)) };
  if (text.startsWith('eventstoredb:'))
    throw new UsageError('a copy to or from EventStoreDB changes all positions and cannot include every table: use "starling log copy"');
  if (/^(?!lmdb:|jetstream:)[a-z]{2,}:/.test(text)) throw new UsageError(`"${text}" is not a valid address: use ${systemForms}`);
  const address = parseLogAddress(text, config) as SystemLocation['log'];
  if (address.engine !== 'lmdb' || (await exists(join(address.directory, logFolder)))) return address;
  const cluster = await findLocalCluster(address.directory);
  return cluster ? { engine: 'cluster', directory: cluster.directory } : address;
}

export function nameOfSystem(address: SystemAddress): string {
  return address.engine === 'jetstream' ? `jetstream:${address.space}` : address.directory;
}

/** @throws {OperationFailed} if the address is a directory without a log. */
export async function requireSystem(address: SystemAddress): Promise<void> {
  if (address.engine === 'jetstream') return;
  const { engine, directory } = address;
  if (engine === 'lmdb' ? await exists(join(directory, logFolder)) : countNatsServers(directory)) return;
  throw new OperationFailed('NO_SYSTEM', `there is no event log at ${directory}: check the path, or use jetstream:SPACE for a cluster`);
}

/** Omits the defaults, because they refer to ./data, which may be neither the source nor the target. */
export function givenSettings({ databaseUrl, media, siteKey }: Config): Omit<SystemLocation, 'log'> {
  return {
    databaseUrl,
    media: isSettingGiven('media') ? media : undefined,
    siteKey: siteKey && 'hex' in siteKey ? siteKey.hex : undefined,
  };
}

export async function findSiteKey({ log, siteKey }: SystemLocation): Promise<string | undefined> {
  return siteKey ?? (log.engine === 'lmdb' ? readSiteKey(log) : undefined);
}

export interface StoredImages {
  readonly store: StoreAddress;
  readonly ids: readonly string[];
}

/** Lists each image once. A site that has switched to STARLING_MEDIA may also have images in its data directory. */
export async function findImages(
  { log, media }: SystemLocation,
  { ports, operation }: Pick<CopyPlan, 'ports' | 'operation'>,
): Promise<StoredImages[]> {
  const stores = [...(log.engine === 'lmdb' ? [{ folder: join(log.directory, 'media') }] : []), ...(media ? [media] : [])];
  const found: StoredImages[] = [];
  for (const store of stores) {
    const ids = await listImageIds(store, ports.clock, operation.signal);
    for (const id of found[0]?.ids ?? []) ids.delete(id);
    if (ids.size > 0) found.push({ store, ids: [...ids] });
  }
  return found;
}

/** @throws {UsageError} if the target is the source, or would be deleted along with it. */
export async function requireSeparate(from: SystemAddress, to: SystemAddress): Promise<void> {
  const [source, target] = await Promise.all([from, to].map(nameOfSystem).map((name) => realpath(name).catch(() => name)));
  if (`${target}/`.startsWith(`${source}/`)) throw new UsageError('the target must be outside the source: choose another location');
}
