import { join } from 'node:path';
import { readConfig, type Config } from '../config/config.ts';
import { DataDirectoryError } from '../platform/disk/data-directory-error.ts';
import { logFolder, requireDataDirectory } from '../platform/disk/data-directory.ts';
import { exists } from '../platform/disk/exists.ts';
import { localClusterSettings } from '../operations/cluster/local-cluster.ts';
import type { Arguments } from './terminal/arguments.ts';

/**
 * Reads the settings of a command that opens the event log itself.
 * @throws {DataDirectoryError} listing the required settings, if --data belongs to a cluster node whose servers are not known.
 */
export async function readSystemConfig({ flags }: Arguments, defaults?: { readonly logLevel: string }): Promise<Config> {
  const config = readConfig(flags, undefined, undefined, defaults);
  const { logEngine, dataDirectory } = config;
  if (logEngine !== 'lmdb' || (await exists(join(dataDirectory, logFolder)))) return config;
  await requireDataDirectory(dataDirectory);
  const cluster = await localClusterSettings(dataDirectory);
  if (cluster) return readConfig({ ...cluster, ...flags }, undefined, undefined, defaults);
  throw new DataDirectoryError(
    `there is no event log in ${dataDirectory}: for a cluster node, use the same --log, --space, NATS_URL and DATABASE_URL as that node`,
  );
}
