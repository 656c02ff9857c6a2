import type { Msg, NatsConnection } from 'nats';
import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import { createLogLimiter } from '../platform/log-limiter.ts';
import { decodeMessage, encodeMessage } from './message-codec.ts';
import { MessageTooLarge } from './transport.ts';
import type { Message } from './transport.ts';

/** Messages as bytes on one connection. */
export interface NatsMessages {
  /** @throws {MessageTooLarge} */
  encode(subject: string, message: Message): Uint8Array;
  /** Undefined where it is no message of ours: others on the same NATS may write to our subjects. It is counted, and logged now and then. */
  decode(raw: Msg, subject?: string): Message | undefined;
}

export function createNatsMessages(
  connection: NatsConnection,
  { clock, logger, metrics }: { readonly clock: Clock; readonly logger: Logger; readonly metrics?: Pick<Metrics, 'malformedMessages'> },
): NatsMessages {
  const rarely = createLogLimiter(clock);
  return {
    encode(subject, message) {
      const bytes = encodeMessage(message);
      const max = connection.info?.max_payload ?? Infinity;
      if (bytes.length <= max) return bytes;
      throw new MessageTooLarge(`${message.type} on ${subject} has ${bytes.length} bytes; this NATS server takes ${max} (max_payload)`);
    },
    decode({ data, subject: receivedOn }, subject = receivedOn) {
      const message = decodeMessage(data);
      if (message !== undefined) return message;
      metrics?.malformedMessages.inc();
      rarely((skipped) =>
        logger.warn({ subject, count: skipped + 1 }, 'ignored messages that are not in our format: does somebody else use this subject?'),
      );
      return undefined;
    },
  };
}
