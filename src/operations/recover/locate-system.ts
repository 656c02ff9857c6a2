import { findLockHolder } from '../../platform/disk/directory-lock.ts';
import { findLocalCluster } from '../cluster/local-cluster.ts';
import { locateCluster, startClusterServers } from '../log-copy/cluster-servers.ts';
import { givenSettings, requireSystem, type SystemAddress, type SystemLocation } from '../log-copy/system-location.ts';
import type { RecoveryContext } from './context.ts';

/**
 * The servers of a stopped `starling cluster` run until `stack` stops.
 * @throws {OperationFailed} if there is no system at the address.
 */
export async function locateSystem(address: SystemAddress, { config, ports, stack }: RecoveryContext): Promise<SystemLocation> {
  await requireSystem(address);
  if (address.engine !== 'cluster') return { log: address, ...givenSettings(config) };
  const { directory } = address;
  const running = (await findLockHolder(directory)) === undefined ? undefined : await findLocalCluster(directory);
  return running ? locateCluster(directory, running, config) : startClusterServers(directory, config, ports, stack);
}
