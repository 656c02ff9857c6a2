import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { NatsOptions } from '../../platform/nats/nats-connection.ts';
import type { EventTypes } from '../event-types.ts';

export interface JetStreamLogOptions extends NatsOptions {
  readonly eventTypes: EventTypes;
  /** Separates logs that share a NATS cluster. 1 to 64 characters from A-Z, a-z, 0-9, _ and -. */
  readonly space: string;
  /** The number of servers that store the log. With three, the log survives the loss of one server. See `defaultReplicas`. */
  readonly replicas: number | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics?: Pick<Metrics, 'commitsRead'>;
  /** How long to wait for servers that are just starting. */
  readonly timeoutMs?: number;
  /** The servers' `sync_interval`, or 0 for `always`. Clients cannot query it. The default is that of nats-server. */
  readonly syncIntervalMs?: number | undefined;
  /** Fail if the log does not exist, instead of creating it. */
  readonly existing?: boolean;
}
