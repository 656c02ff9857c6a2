import { headers, type Msg, type NatsConnection, type NatsError } from 'nats';
import { settlesWithin, type Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import { createInFlight, type InFlight } from '../platform/in-flight.ts';
import type { NatsMessages } from './nats-messages.ts';
import { assertPattern } from './subject-pattern.ts';
import { TransportUnreachable, requestsRunningMax, transportDrainMs, type Message, type Stop, type Transport } from './transport.ts';

/** The receiving half of a transport over NATS. */
export interface NatsReceivers extends Pick<Transport, 'respond' | 'subscribe'> {
  /** Stops all responders and subscribers. */
  stop(): Promise<unknown>;
}

export function createNatsReceivers(
  connection: NatsConnection,
  messages: NatsMessages,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): NatsReceivers {
  const stops = new Set<Stop>();

  /** `handle` must not throw, because it runs inside the connection's parser. Stopping waits for the handlers in `running`. */
  async function receive(subject: string, queue: string | undefined, running: InFlight, handle: (raw: Msg) => void): Promise<Stop> {
    assertPattern(subject);
    let subscribeError: NatsError | undefined;
    const subscription = connection.subscribe(subject, {
      ...(queue !== undefined && { queue }),
      callback(error, raw) {
        if (error === null) return handle(raw);
        subscribeError = error;
        logger.error({ subject, err: error }, 'NATS rejected a subscription');
      },
    });
    // Flush, so that the server has the subscription before the caller announces it. If disconnected, the client subscribes on reconnect.
    await withDrainTimeout(connection.flush());
    if (subscribeError) {
      const problem = `NATS denied permission to subscribe to ${subject}: check the permissions of the user`;
      throw new TransportUnreachable(problem, { cause: subscribeError });
    }
    const stop: Stop = async () => {
      stops.delete(stop);
      if (!subscription.isClosed() && !connection.isClosed()) await withDrainTimeout(subscription.drain());
      await running.drained();
    };
    stops.add(stop);
    return stop;
  }

  /** Bounds the wait, because flushing and draining never complete while disconnected. */
  async function withDrainTimeout(work: Promise<unknown>): Promise<void> {
    await settlesWithin(transportDrainMs, Promise.race([work, connection.closed()]), clock);
  }

  async function handleRequest(raw: Msg, message: Message, handler: Parameters<Transport['respond']>[2]): Promise<void> {
    try {
      const bytes = messages.encode(raw.subject, await handler(message, raw.subject));
      if (!connection.isClosed()) raw.respond(bytes);
    } catch (cause) {
      logFailure(raw, cause);
    }
  }

  function logFailure({ subject }: Msg, cause: unknown): void {
    logger.error({ subject, err: cause }, 'a transport handler failed');
  }

  return {
    respond(subject, queue, handler) {
      const running = createInFlight();
      return receive(subject, queue, running, (raw) => {
        const message = messages.decode(raw);
        if (message === undefined) return;
        // When overloaded, send the same status that NATS sends for a subject without responders.
        if (running.count >= requestsRunningMax) raw.respond(undefined, { headers: headers(503, 'No Responders') });
        else void running.add(handleRequest(raw, message, handler));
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
