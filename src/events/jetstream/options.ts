import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { NatsOptions } from '../../platform/nats/nats-connection.ts';
import type { EventTypes } from '../event-types.ts';

export interface JetStreamLogOptions extends NatsOptions {
  readonly eventTypes: EventTypes;
  /** Keeps logs apart on one NATS: 1 to 64 of A-Z a-z 0-9 _ -. */
  readonly space: string;
  /** Copies of the log, each on a server of its own. With three, the log survives the loss of one server. */
  readonly replicas: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics?: Pick<Metrics, 'commitsRead'>;
  /** How long to wait for servers that are just starting. */
  readonly patienceMs?: number;
  /** Refuse to make a new log. */
  readonly existing?: boolean;
}
