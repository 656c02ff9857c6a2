import type { EventLog } from '../../../events/event-log.ts';
import type { PauseIfDue } from '../../../platform/throttle.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { OperationContext } from '../../runtime/context.ts';

export interface Comparison {
  readonly original: EventLog;
  /** The redacted copy. Its commits after the cutoff are ignored. */
  readonly copy: EventLog;
  /** The last commit that may be redacted. */
  readonly cutoff: number;
  /** The time at which appeal deadlines are evaluated. */
  readonly now: number;
  /** The live read models, which must have reached the cutoff. */
  readonly database: Database;
  readonly operation: OperationContext;
  readonly pauseIfDue: PauseIfDue;
}
