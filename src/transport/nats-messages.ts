import type { Msg, NatsConnection } from 'nats';
import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import { createLogLimiter } from '../platform/log-limiter.ts';
import { decodeMessage, encodeMessage } from './message-codec.ts';
import { MessageTooLarge, type Message } from './transport.ts';

/** Encodes and decodes messages for one connection. */
export interface NatsMessages {
  /** @throws {MessageTooLarge} */
  encode(subject: string, message: Message): Uint8Array;
  /**
   * Returns undefined for an invalid message, which another NATS client may have sent. Such messages are counted, and logged at a limited
   * rate.
   */
  decode(raw: Msg, subject?: string): Message | undefined;
}

export function createNatsMessages(
  connection: NatsConnection,
  { clock, logger, metrics }: { readonly clock: Clock; readonly logger: Logger; readonly metrics?: Pick<Metrics, 'malformedMessages'> },
): NatsMessages {
  const limitLog = createLogLimiter(clock);
  return {
    encode(subject, message) {
      const bytes = encodeMessage(message);
      const max = connection.info?.max_payload ?? Infinity;
      if (bytes.length <= max) return bytes;
      throw new MessageTooLarge(
        `${message.type} on ${subject} has ${bytes.length} bytes; the limit of this NATS server is ${max} (max_payload)`,
      );
    },
    decode({ data, subject: receivedOn }, subject = receivedOn) {
      const message = decodeMessage(data);
      if (message !== undefined) return message;
      metrics?.malformedMessages.inc();
      limitLog((skipped) =>
        logger.warn({ subject, count: skipped + 1 }, 'ignored malformed messages; another application may be using this subject'),
      );
      return undefined;
    },
  };
}
