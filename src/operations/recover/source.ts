import { stat } from 'node:fs/promises';
import type { Config } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { ShutdownStack } from '../../node/shutdown-stack.ts';
import { findLockHolder } from '../../platform/disk/directory-lock.ts';
import { openTemporaryDirectory } from '../../platform/disk/temporary-directory.ts';
import { restoreBackup } from '../backup/restore.ts';
import { findLocalCluster } from '../cluster/local-cluster.ts';
import type { OperationContext } from '../runtime/context.ts';
import { locateCluster, startClusterServers } from '../log-copy/cluster-servers.ts';
import { openLogToRead, type LogPorts } from '../log-copy/log-address.ts';
import { givenSettings, requireSystem, type SystemAddress, type SystemLocation } from '../log-copy/system-location.ts';

export interface RecoveryContext {
  readonly config: Config;
  readonly ports: LogPorts;
  readonly operation: OperationContext;
  readonly stack: ShutdownStack;
}

export interface RecoverySource {
  readonly location: SystemLocation;
  readonly log: EventLog;
  /** The log id in the positions that the operator knows. */
  readonly logId: string;
  /** Set if the source is a backup. */
  readonly backupTime: string | undefined;
}

/** Opens a system for reading. If the address is a file, it is a backup, which is restored below `scratch` or in TMPDIR. */
export async function openSource(address: SystemAddress, scratch: string | undefined, context: RecoveryContext): Promise<RecoverySource> {
  const isBackup = address.engine === 'lmdb' && (await stat(address.directory).catch(() => undefined))?.isFile();
  const backup = isBackup ? await openBackup(address.directory, scratch, context) : undefined;
  const location = backup?.location ?? (await locate(address, context));
  const { log } = await openLogToRead(location.log, context.ports);
  context.stack.push('source log', () => log.close());
  return { location, log, logId: backup?.manifest.logId ?? log.id, backupTime: backup?.manifest.createdAt };
}

async function openBackup(file: string, scratch: string | undefined, { config, ports, operation, stack }: RecoveryContext) {
  operation.report({ phase: 'unpacking the backup', done: 0, total: 0, unit: 'files' });
  const folder = await openTemporaryDirectory(scratch);
  stack.push('unpacked backup', () => folder.release());
  const directory = folder.inside('backup');
  // The snapshots contain the events that the recovery leaves out.
  const { manifest } = await restoreBackup(file, { ...config, dataDirectory: directory, media: undefined }, ports.clock, {
    withoutReadModels: true,
    isForReading: true,
  });
  // STARLING_MEDIA supplies the images of a backup that was made without them.
  const media = manifest.pictures ? undefined : givenSettings(config).media;
  const location: SystemLocation = { log: { engine: 'lmdb', directory }, media, databaseUrl: undefined, siteKey: undefined };
  return { manifest, location };
}

async function locate(address: SystemAddress, { config, ports, stack }: RecoveryContext): Promise<SystemLocation> {
  await requireSystem(address);
  if (address.engine !== 'cluster') return { log: address, ...givenSettings(config) };
  const { directory } = address;
  const running = (await findLockHolder(directory)) === undefined ? undefined : await findLocalCluster(directory);
  return running ? locateCluster(directory, running, config) : startClusterServers(directory, config, ports, stack);
}
