import { readFile, rename, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { DataDirectoryError } from '../../platform/disk/data-directory-error.ts';
import { findLockHolder } from '../../platform/disk/directory-lock.ts';
import { exists } from '../../platform/disk/exists.ts';
import { roles, type SettingName } from '../../config/settings.ts';
import { logFolder } from '../../platform/disk/data-directory.ts';

// `starling cluster` chooses its addresses at each start, and leaves them in its directory for the operator's commands. It does not pass the balancer's
// URL as --public-url, which would also turn on rate limits for this machine and tie the site to one host name.

const fileName = 'cluster.json';
const nodeFolder = new RegExp(`^(?:${roles.join('|')})-\\d+$`);

export interface LocalCluster {
  /** The URL of the load balancer. */
  readonly url: string;
  readonly natsUrl: string;
  readonly databaseUrl: string;
}

export async function writeLocalCluster(directory: string, cluster: LocalCluster): Promise<void> {
  const path = join(directory, fileName);
  await writeFile(`${path}.new`, JSON.stringify(cluster), { mode: 0o600 });
  await rename(`${path}.new`, path);
}

/** Accepts the data directory of a cluster or of one of its nodes. Returns undefined for any other directory. */
export async function findLocalCluster(dataDirectory: string): Promise<(LocalCluster & { readonly directory: string }) | undefined> {
  const directory = nodeFolder.test(basename(dataDirectory)) ? dirname(dataDirectory) : dataDirectory;
  const path = join(directory, fileName);
  return (await exists(path)) ? { ...(JSON.parse(await readFile(path, 'utf8')) as LocalCluster), directory } : undefined;
}

/**
 * Returns the settings that connect a command to a local cluster's servers.
 * @throws {DataDirectoryError} if the cluster is stopped.
 */
export async function localClusterSettings(dataDirectory: string): Promise<Partial<Record<SettingName, string>> | undefined> {
  const cluster = await findLocalCluster(dataDirectory);
  if (cluster === undefined) return undefined;
  const { directory, natsUrl, databaseUrl } = cluster;
  if ((await findLockHolder(directory)) === undefined)
    throw new DataDirectoryError(`the servers of this cluster are not running: start them with "starling cluster --data ${directory}"`);
  return { log: 'jetstream', nats: natsUrl, database: databaseUrl, media: join(directory, 'media') };
}

/** Returns the directory of the node that runs operations. A cluster's own directory belongs to its supervisor, which is not a node. */
export async function operationDirectoryOf(dataDirectory: string): Promise<string> {
  return (await findClusterWithoutLog(dataDirectory)) === dataDirectory ? join(dataDirectory, 'gateway-1') : dataDirectory;
}

/**
 * An embedded log in a cluster's directory would be empty, and later commands would read it instead of the cluster's log.
 * @throws {DataDirectoryError}
 */
export async function refuseClusterDirectory(dataDirectory: string): Promise<void> {
  const directory = await findClusterWithoutLog(dataDirectory);
  if (directory !== undefined)
    throw new DataDirectoryError(
      `this directory belongs to a cluster: run "starling cluster --data ${directory}", and wait until it is ready`,
    );
}

async function findClusterWithoutLog(dataDirectory: string): Promise<string | undefined> {
  return (await exists(join(dataDirectory, logFolder))) ? undefined : (await findLocalCluster(dataDirectory))?.directory;
}
