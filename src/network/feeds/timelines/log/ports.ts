import type { Clock } from '../../../../platform/clock.ts';
import type { EventLog, RecordedCommit } from '../../../../events/event-log.ts';
import type { Throughput } from '../../../../gateway/live/throughput.ts';
import type { Sessions } from '../../../../gateway/sessions/sessions.ts';
import type { Logger } from '../../../../platform/logger.ts';
import type { EventsAffecting } from '../../../model/declarations/event-effects.ts';
import type { MutedWords } from '../../../graph/filters/muted-words.ts';
import type { Database } from '../../../../projections/postgres/database.ts';
import type { CaughtUp } from '../../../../projections/runner/caught-up.ts';
import type { TimelineReads } from '../reads.ts';

export interface TimelinePorts {
  readonly log: EventLog;
  readonly eventsAffecting: EventsAffecting;
  readonly database: Database;
  readonly readModel: TimelineReads;
  readonly caughtUp: CaughtUp;
  /** Counts the events. */
  readonly throughput?: Pick<Throughput, 'countCommits' | 'fail'>;
  readonly sessions?: Pick<Sessions, 'revalidate'>;
  readonly mutedWords?: MutedWords;
  readonly followers?: readonly LogFollower[];
  /** The memory limit for the index. 0 disables it. */
  readonly indexBytesMax: number;
  /** How much of that limit entries may use. */
  readonly postsBytesMax?: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** State of another feature that shares the gateway's subscription to the log. */
export interface LogFollower {
  /** Reads the current state. It is called once the subscription's starting position is fixed, and concurrently with `apply`. */
  load(): Promise<void>;
  apply(commits: readonly RecordedCommit[]): void;
}
