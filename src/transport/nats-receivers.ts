import { headers } from 'nats';
import type { Msg, NatsConnection, NatsError } from 'nats';
import { settlesWithin } from '../platform/clock.ts';
import type { Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import { createInFlight } from '../platform/in-flight.ts';
import type { InFlight } from '../platform/in-flight.ts';
import type { NatsMessages } from './nats-messages.ts';
import { assertPattern } from './subject-pattern.ts';
import { TransportUnreachable, requestsRunningMax, transportDrainMs } from './transport.ts';
import type { Message, Stop, Transport } from './transport.ts';

/** The receiving half of a transport over NATS. */
export interface NatsReceivers extends Pick<Transport, 'respond' | 'subscribe'> {
  /** Stops all of them. */
  stop(): Promise<unknown>;
}

export function createNatsReceivers(
  connection: NatsConnection,
  messages: NatsMessages,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): NatsReceivers {
  const stops = new Set<Stop>();

  /** `handle` must not throw: it runs inside the parser of the connection. `running`: the handlers that stopping waits for. */
  async function receive(subject: string, queue: string | undefined, running: InFlight, handle: (raw: Msg) => void): Promise<Stop> {
    assertPattern(subject);
    let refused: NatsError | undefined;
    const subscription = connection.subscribe(subject, {
      ...(queue !== undefined && { queue }),
      callback(error, raw) {
        if (error === null) return handle(raw);
        refused = error;
        logger.error({ subject, err: error }, 'NATS refuses a subscription');
      },
    });
    // The server must know of it before the caller tells others. Without a connection it learns of it when it is back.
    await inTime(connection.flush());
    if (refused) {
      const problem = `NATS denied permission to subscribe to ${subject}: check the permissions of the user`;
      throw new TransportUnreachable(problem, { cause: refused });
    }
    const stop: Stop = async () => {
      stops.delete(stop);
      if (!subscription.isClosed() && !connection.isClosed()) await inTime(subscription.drain());
      await running.drained();
    };
    stops.add(stop);
    return stop;
  }

  /** Without a connection nothing is flushed or drained, and the caller must go on. */
  async function inTime(work: Promise<unknown>): Promise<void> {
    await settlesWithin(transportDrainMs, Promise.race([work, connection.closed()]), clock);
  }

  async function answer(raw: Msg, message: Message, handler: Parameters<Transport['respond']>[2]): Promise<void> {
    try {
      const bytes = messages.encode(raw.subject, await handler(message, raw.subject));
      if (!connection.isClosed()) raw.respond(bytes);
    } catch (cause) {
      logFailure(raw, cause);
    }
  }

  function logFailure({ subject }: Msg, cause: unknown): void {
    logger.error({ subject, err: cause }, 'a handler of the transport failed');
  }

  return {
    respond(subject, queue, handler) {
      const running = createInFlight();
      return receive(subject, queue, running, (raw) => {
        const message = messages.decode(raw);
        if (message === undefined) return;
        // The answer that NATS itself gives where nobody serves a subject.
        if (running.count >= requestsRunningMax) raw.respond(undefined, { headers: headers(503, 'No Responders') });
        else void running.add(answer(raw, message, handler));
      });
    },
    subscribe: (subject, handler) =>
      receive(subject, undefined, createInFlight(), (raw) => {
        try {
          const message = messages.decode(raw);
          if (message !== undefined) handler(message, raw.subject);
        } catch (cause) {
          logFailure(raw, cause);
        }
      }),
    stop: () => Promise.all([...stops].map((stop) => stop())),
  };
}
