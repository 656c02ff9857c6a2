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
