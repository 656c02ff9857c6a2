import type { NatsConnection } from 'nats';
import { settlesWithin, type Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import { openNatsConnection, type NatsOptions } from '../platform/nats/nats-connection.ts';
import { createNatsRequests } from '../platform/nats/nats-requests.ts';
import { NatsUnreachable } from '../platform/nats/nats-unreachable.ts';
import { NatsRequestFailed } from '../platform/nats/pending-requests.ts';
import { watchConnection } from '../platform/nats/watch-connection.ts';
import { createInFlight } from '../platform/in-flight.ts';
import { createNatsMessages } from './nats-messages.ts';
import { createNatsReceivers } from './nats-receivers.ts';
import { assertSubject } from './subject-pattern.ts';
import {
  NoResponders,
  RequestTimeout,
  TransportClosed,
  TransportUnreachable,
  transportDrainMs,
  type Message,
  type Transport,
} from './transport.ts';

export interface NatsTransportOptions extends NatsOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics?: Pick<Metrics, 'malformedMessages'>;
}

/**
 * Creates a transport over NATS that reconnects indefinitely. While it is disconnected, a request waits up to its timeout for the
 * connection.
 * @throws {TransportUnreachable} if the initial connection fails.
 */
export async function connectNats(options: NatsTransportOptions): Promise<Transport> {
  const { clock } = options;
  const connection = await firstConnection(options);
  logConnection(connection, options.logger);
  const requests = createNatsRequests(connection, { clock });
  const messages = createNatsMessages(connection, options);
  const receivers = createNatsReceivers(connection, messages, options);
  const sending = createInFlight();
  let closing: Promise<void> | undefined;

  function assertOpen(): void {
    if (closing || connection.isClosed()) throw new TransportClosed('the transport is closed');
  }

  async function request(subject: string, message: Message, timeoutMs: number): Promise<Message> {
    assertSubject(subject);
    const bytes = messages.encode(subject, message);
    const deadline = clock.monotonicMs() + timeoutMs;
    await requests.untilConnected(timeoutMs);
    assertOpen();
    const remainingMs = Math.floor(deadline - clock.monotonicMs());
    if (remainingMs < 1) throw new NoResponders(`no connection to NATS within ${timeoutMs} ms: not sent on ${subject}`);
    const raw = await requests.request(subject, bytes, undefined, remainingMs).catch((cause: unknown) => {
      throw toTransportError(cause, closing !== undefined);
    });
    const reply = messages.decode(raw, subject);
    if (reply === undefined) throw new RequestTimeout(`the reply on ${subject} is malformed`);
    return reply;
  }

  async function close(): Promise<void> {
    // Draining is pointless while disconnected, because no reply can be sent or received.
    if (requests.connected) {
      await settlesWithin(
        transportDrainMs,
        receivers.stop().then(() => sending.drained()),
        clock,
      );
      await settlesWithin(transportDrainMs, connection.flush(), clock);
    }
    requests.close();
    await connection.close();
  }

  return {
    name: 'nats',
    async request(subject, message, { timeoutMs }) {
      assertOpen();
      return sending.add(request(subject, message, timeoutMs));
    },
    async respond(...args) {
      assertOpen();
      return receivers.respond(...args);
    },
    publish(subject, message) {
      assertSubject(subject);
      // Delivery is at most once, so drop the message while disconnected. The client would otherwise buffer it in memory.
      if (requests.connected && !closing) connection.publish(subject, messages.encode(subject, message));
    },
    async subscribe(...args) {
      assertOpen();
      return receivers.subscribe(...args);
    },
    connected: () => requests.connected && !closing,
    losses: () => requests.losses,
    close: () => (closing ??= close()),
  };
}

async function firstConnection(options: NatsOptions): Promise<NatsConnection> {
  try {
    return await openNatsConnection(options);
  } catch (cause) {
    throw cause instanceof NatsUnreachable ? new TransportUnreachable(cause.message, { cause }) : cause;
  }
}

function logConnection(connection: NatsConnection, logger: Logger): void {
  watchConnection(connection, {
    lost: (server) => logger.warn({ server }, 'lost the connection to NATS; reconnecting'),
    reconnected: (server) => logger.info({ server }, 'reconnected to NATS'),
    serverError: (code, permission) => logger.error({ code, permission }, 'NATS reports an error'),
    closed(cause) {
      if (cause) logger.error({ err: cause }, 'the connection to NATS is permanently closed');
    },
  });
}

function toTransportError(cause: unknown, closing: boolean): unknown {
  if (!(cause instanceof NatsRequestFailed)) return cause;
  if (cause.isUndelivered) return new NoResponders(cause.message, { cause });
  if (closing) return new TransportClosed('the transport was closed before a reply arrived', { cause });
  return new RequestTimeout(cause.message, { cause });
}
