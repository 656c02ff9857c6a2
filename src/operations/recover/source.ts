import { stat } from 'node:fs/promises';
import type { EventLog } from '../../events/event-log.ts';
import { openTemporaryDirectory } from '../../platform/disk/temporary-directory.ts';
import { restoreBackup } from '../backup/restore.ts';
import { findRunning } from '../log-copy/running-nodes.ts';
import { givenSettings, nameOfSystem, type SystemAddress, type SystemLocation } from '../log-copy/system-location.ts';
import type { Backup } from '../backup/find-backups.ts';
import type { RecoveryContext } from './context.ts';
import { openSourceLog, type SourceDamage } from './damaged-source.ts';
import { locateSystem } from './locate-system.ts';
import { findOriginalOfBackup, type FoundOriginal } from './original.ts';
import { recallForReading } from '../remembered-settings/recall-for-reading.ts';

export type SourceAddress = SystemAddress | { readonly engine: 'backup'; readonly backup: Backup };

export interface RecoverySource {
  readonly location: SystemLocation;
  readonly log: EventLog;
  readonly damage?: SourceDamage | undefined;
  /** The log id in the positions that the operator knows. */
  readonly logId: string;
  /** Set if the source is a backup. */
  readonly backupTime: string | undefined;
  /** Undefined in a preview, and for a backup whose system was not found. */
  readonly original: FoundOriginal | undefined;
}

/** Opens a system for reading. A backup is restored below `scratch`. A preview has none: it uses TMPDIR, and reads only the log. */
export async function openSource(address: SourceAddress, scratch: string | undefined, context: RecoveryContext): Promise<RecoverySource> {
  const isPreview = scratch === undefined;
  const needed = isPreview ? [] : (['database', 'media', 'siteKey'] as const);
  const isFile = address.engine === 'lmdb' && (await stat(address.directory).catch(() => undefined))?.isFile();
  const source: SourceAddress = isFile ? { engine: 'backup', backup: address.directory } : address;
  // This comes first, because the recovery itself locks a stopped cluster.
  const running = isPreview || source.engine === 'backup' ? [] : await findRunning(source, context);
  const { location, manifest } =
    source.engine === 'backup'
      ? await openBackup(source.backup, scratch, context)
      : { location: await locateSystem(source, context), manifest: undefined };
  const { log, damage } = await openSourceLog(location.log, context);
  context.stack.push('source log', () => log.close());
  const recalled =
    source.engine === 'lmdb' || source.engine === 'jetstream'
      ? await recallForReading(context.config, { log, address: source }, needed)
      : {};
  const logId = manifest?.logId ?? log.id;
  const opened = { location: { ...location, ...recalled }, log, damage, logId, backupTime: manifest?.createdAt };
  if (isPreview) return { ...opened, original: undefined };
  const original =
    source.engine === 'backup'
      ? await findOriginalOfBackup(log, logId, context)
      : { location: nameOfSystem(source), wasRunning: running.length > 0 };
  return { ...opened, original };
}

async function openBackup(backup: Backup, scratch: string | undefined, { config, ports, operation, stack, onUnpacked }: RecoveryContext) {
  operation.report({ phase: 'unpacking the backup', done: 0, total: 0, unit: 'files' });
  const folder = await openTemporaryDirectory(scratch);
  stack.push('unpacked backup', () => folder.release());
  const directory = folder.inside('backup');
  // The snapshots contain the events that the recovery leaves out.
  const restored = await restoreBackup(backup, { ...config, dataDirectory: directory, media: undefined }, ports.clock, {
    withoutReadModels: true,
    isForReading: true,
    operation,
  });
  onUnpacked?.(restored);
  const { manifest } = restored;
  // STARLING_MEDIA supplies the images of a backup that was made without them.
  const media = manifest.pictures ? undefined : givenSettings(config).media;
  const location: SystemLocation = { log: { engine: 'lmdb', directory }, media, databaseUrl: undefined, siteKey: undefined };
  return { manifest, location };
}
