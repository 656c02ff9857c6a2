import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { logFolder } from '../../../platform/disk/data-directory.ts';
import type { StoreAddress } from '../../../config/addresses/media-store.ts';
import type { BackupSource } from '../../backup/source.ts';
import type { ReadSide } from '../../../node/read-side.ts';

/** The system that a continuous backup copies, and its settings. */
export interface ContinuousSource extends BackupSource, Pick<ReadSide, 'caughtUp'> {
  readonly dataDirectory: string;
  readonly location: StoreAddress;
  readonly retentionMs: number;
  /** Describes this server to an operator. */
  readonly server: string;
}

/** The folder in the data directory where a full backup and the state tables wait to be uploaded. */
export const stagingFolder = 'backup-staging';

/** Creates the folder each time, because an operator may have deleted it. */
export async function stagingFile(dataDirectory: string, name: string): Promise<string> {
  await mkdir(join(dataDirectory, stagingFolder), { recursive: true, mode: 0o700 });
  return join(dataDirectory, stagingFolder, name);
}

/** A repair leaves this file if it has given up commits, because the backup may still have the originals. */
export const renewalMarkerOf = (dataDirectory: string): string => join(dataDirectory, logFolder, 'full-backup-needed');
