import type { NatsConnection } from 'nats';
import { settlesWithin } from '../platform/clock.ts';
import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import { openNatsConnection } from '../platform/nats/nats-connection.ts';
import type { NatsOptions } from '../platform/nats/nats-connection.ts';
import { createNatsRequests } from '../platform/nats/nats-requests.ts';
import { NatsUnreachable } from '../platform/nats/nats-unreachable.ts';
import { NatsRequestFailed } from '../platform/nats/pending-requests.ts';
import { watchConnection } from '../platform/nats/watch-connection.ts';
import { createInFlight } from '../platform/in-flight.ts';
import { createNatsMessages } from './nats-messages.ts';
import { createNatsReceivers } from './nats-receivers.ts';
import { assertSubject } from './subject-pattern.ts';
import { NoResponders, RequestTimeout, TransportClosed, TransportUnreachable, transportDrainMs } from './transport.ts';
import type { Message, Transport } from './transport.ts';

export interface NatsTransportOptions extends NatsOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics?: Pick<Metrics, 'malformedMessages'>;
}

/**
 * Nodes that talk over NATS. Once connected it reconnects for ever. Without a connection a request waits for it, within its time-out.
 * @throws {TransportUnreachable} when the first connection fails.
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
    const overAt = clock.monotonicMs() + timeoutMs;
    await requests.untilConnected(timeoutMs);
    assertOpen();
    const leftMs = Math.floor(overAt - clock.monotonicMs());
    if (leftMs < 1) throw new NoResponders(`no connection to NATS within ${timeoutMs} ms: not sent on ${subject}`);
    const answer = await requests.request(subject, bytes, undefined, leftMs).catch((cause: unknown) => {
      throw asFailureOfThePort(cause, closing !== undefined);
    });
    const reply = messages.decode(answer, subject);
    if (reply === undefined) throw new RequestTimeout(`the answer on ${subject} is not in our format`);
    return reply;
  }

  async function close(): Promise<void> {
    // Without a connection no answer can leave or come any more.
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
    async respond(...what) {
      assertOpen();
      return receivers.respond(...what);
    },
    publish(subject, message) {
      assertSubject(subject);
      // Delivery is at most once. The client would keep the message in memory until it is connected.
      if (requests.connected && !closing) connection.publish(subject, messages.encode(subject, message));
    },
    async subscribe(...what) {
      assertOpen();
      return receivers.subscribe(...what);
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
    lost: (server) => logger.warn({ server }, 'the connection to NATS is lost; trying again until it is back'),
    reconnected: (server) => logger.info({ server }, 'connected to NATS again'),
    serverError: (code, permission) => logger.error({ code, permission }, 'NATS reports an error'),
    closed(cause) {
      if (cause) logger.error({ err: cause }, 'the connection to NATS is closed for good');
    },
  });
}

function asFailureOfThePort(cause: unknown, closing: boolean): unknown {
  if (!(cause instanceof NatsRequestFailed)) return cause;
  if (cause.certain) return new NoResponders(cause.message, { cause });
  if (closing) return new TransportClosed('the transport was closed before an answer came', { cause });
  return new RequestTimeout(cause.message, { cause });
}
