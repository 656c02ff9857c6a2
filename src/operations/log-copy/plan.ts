import type { LogId } from '../../events/ids.ts';
import type { StoreAddress } from '../../config/addresses/media-store.ts';
import type { OperationContext } from '../runtime/context.ts';
import type { Redactions } from './forget.ts';
import type { LogAddress, LogPorts } from './log-address.ts';

/** Describes the copy of a system. */
export interface CopyPlan {
  readonly from: LogAddress;
  readonly to: LogAddress;
  readonly sourceLogId: LogId;
  readonly keepsPositions: boolean;
  /** Set with `--forget`. */
  readonly redactions: Redactions | undefined;
  /** These three are the operator's settings, without defaults. Each may describe the source or the target. */
  readonly databaseUrl: string | undefined;
  readonly media: StoreAddress | undefined;
  readonly siteKey: string | undefined;
  readonly ports: LogPorts;
  readonly operation: OperationContext;
}

/** The outcome of copying the tables, the images or the site key. */
export interface PartResult {
  /** `skipped`: the settings do not allow a complete copy of this part. */
  readonly outcome: 'done' | 'skipped' | 'failed';
  /**
   * A complete sentence if the part is done. Otherwise the command prints it after "NOT COPIED:", so it names the missing part and then
   * gives advice.
   */
  readonly message: string;
}
