import type { Config } from '../../config/config.ts';
import type { ShutdownStack } from '../../node/shutdown-stack.ts';
import type { UnpackedBackup } from '../backup/unpack-file.ts';
import type { LogPorts } from '../log-copy/log-address.ts';
import type { OperationContext } from '../runtime/context.ts';

export interface RecoveryContext {
  readonly config: Config;
  readonly ports: LogPorts;
  readonly operation: OperationContext;
  readonly stack: ShutdownStack;
  /** Called if the source is a backup, so that its faults can be reported. */
  readonly onUnpacked?: (backup: UnpackedBackup) => void;
}
