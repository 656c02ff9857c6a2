import type { LogId } from '../../events/ids.ts';
import type { StoreAddress } from '../../config/addresses/media-store.ts';
import type { JobContext } from '../jobs/context.ts';
import type { Forgotten } from './forget.ts';
import type { LogAddress, LogPorts } from './log-address.ts';

/** Describes the copy of a system. */
export interface CopyPlan {
  readonly from: LogAddress;
  readonly to: LogAddress;
  readonly sourceLogId: LogId;
  readonly keepsPositions: boolean;
  /** Set with `--forget`. */
  readonly forgotten: Forgotten | undefined;
  /** These three are the operator's settings, without defaults. Each may describe the source or the target. */
  readonly databaseUrl: string | undefined;
  readonly media: StoreAddress | undefined;
  readonly siteKey: string | undefined;
  readonly ports: LogPorts;
  readonly job: JobContext;
}

/** The outcome of copying the tables, the images or the site key. */
export interface PartResult {
  /** `skipped`: the settings do not allow a complete copy of this part. */
  readonly outcome: 'done' | 'skipped' | 'failed';
  /** A sentence if the part is done. Otherwise it names what is missing, followed by advice. */
  readonly message: string;
}
