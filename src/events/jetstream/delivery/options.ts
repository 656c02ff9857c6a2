import type { NatsConnection } from 'nats';
import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { NatsRequests } from '../../../platform/nats/nats-requests.ts';
import type { Random } from '../../../platform/random.ts';
import type { JetStreamApi } from '../api.ts';
import type { ConsumerReport } from './consumer-report.ts';

export interface DeliveryPorts {
  readonly connection: NatsConnection;
  readonly requests: NatsRequests;
  readonly api: JetStreamApi;
  readonly stream: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly report: ConsumerReport;
}

export interface DeliveryOptions {
  /** Sequence of the first message. */
  readonly from: number;
  /** Delivers only this subject. By default, all messages are delivered. */
  readonly subject?: string;
  readonly signal: AbortSignal;
  /** How long to keep retrying while no messages arrive. */
  readonly timeoutMs: number;
  /**
   * Checks that the last delivered message is unchanged. Called before a lost consumer is recreated.
   * @throws {LogCorrupt}
   */
  readonly assertSame?: (sequence: number, data: Uint8Array | undefined) => Promise<void>;
}
