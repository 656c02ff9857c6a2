import type { Clock } from '../../../../platform/clock.ts';
import type { EventLog } from '../../../../events/event-log.ts';
import type { Throughput } from '../../../../gateway/live/throughput.ts';
import type { Sessions } from '../../../../gateway/sessions/sessions.ts';
import type { Logger } from '../../../../platform/logger.ts';
import type { MutedWords } from '../../../graph/filters/muted-words.ts';
import type { Database } from '../../../../projections/postgres/database.ts';
import type { CaughtUp } from '../../../../projections/runner/caught-up.ts';
import type { TimelineReads } from '../reads.ts';

// Each gateway follows the log once, from where it ended at the start. Batch by batch:
//
// 1. Wait until the read model has applied it, so that whatever is shown can be read there too. It also says which follows hold.
// 2. Tell the sessions whom it has logged out.
// 3. Forget the facts that it changes, and put it into the index of timelines, which makes the entry of each new post.
// 4. Hand it to the live feed, with those entries. Pages do not wait for a long fan-out: the next batches gather meanwhile.
//
// What fails is tried again from the same position, so that nothing is lost and nothing comes twice.

export interface TimelinePorts {
  readonly log: EventLog;
  readonly database: Database;
  readonly readModel: TimelineReads;
  readonly caughtUp: CaughtUp;
  /** Counts the events. */
  readonly throughput?: Pick<Throughput, 'countCommits' | 'fail'>;
  readonly sessions?: Pick<Sessions, 'checkAgain'>;
  readonly mutedWords?: MutedWords;
  /** Room for the index. With 0 there is none. */
  readonly bytesMax: number;
  /** The most of it that entries take. */
  readonly postsBytesMax?: number;
  readonly clock: Clock;
  readonly logger: Logger;
}
