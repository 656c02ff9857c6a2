import type { Config } from '../../config/config.ts';
import type { ShutdownStack } from '../../node/shutdown-stack.ts';
import type { JobContext } from '../jobs/context.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import type { LogPorts } from '../log-copy/log-address.ts';

export interface MoveContext {
  readonly config: Config;
  readonly ports: LogPorts;
  readonly job: JobContext;
  /** Holds the locks, servers and connections until the move ends. */
  readonly stack: ShutdownStack;
}

/** A precondition is not met, and nothing has been copied. */
export function refuse(reason: string): never {
  throw new JobFailed('MOVE_REFUSED', reason);
}
