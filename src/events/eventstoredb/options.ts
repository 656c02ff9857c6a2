import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { Random } from '../../platform/random.ts';
import type { EventTypes } from '../event-types.ts';

export interface EventStoreDbLogOptions {
  readonly eventTypes: EventTypes;
  /** `esdb://user:password@host:2113`, or all nodes of a cluster: `esdb://user:password@a:2113,b:2113,c:2113`. */
  readonly url: string;
  /** The prefix of all stream names, which lets several sites share one server. May contain a-z, 0-9 and _. */
  readonly space: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics?: Metrics;
  /** Fail if the log does not exist, instead of creating it. */
  readonly existing?: boolean;
}
