import type { Config } from '../../config/config.ts';
import type { ShutdownStack } from '../../node/shutdown-stack.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { LogPorts } from '../log-copy/log-address.ts';

export interface MoveContext {
  readonly config: Config;
  readonly ports: LogPorts;
  readonly operation: OperationContext;
  /** Holds the locks, servers and connections until the move ends. */
  readonly stack: ShutdownStack;
}

/** A precondition is not met, and nothing has been copied. */
export function refuse(reason: string): never {
  throw new OperationFailed('MOVE_REFUSED', reason);
}
