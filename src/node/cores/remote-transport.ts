import { settlesWithin, type Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { createPendingReplies } from '../../transport/local-transport.ts';
import { assertPattern, assertSubject } from '../../transport/subject-pattern.ts';
import { TransportClosed, transportDrainMs, type Message, type Stop, type Transport } from '../../transport/transport.ts';
import type { Pipe } from './pipe.ts';

// Gives workers access to the main process's transport. Each of a worker's responders and subscribers has a proxy in the main process.

type Delivery = readonly [receiver: number, message: Message, subject: string];
type Receivers = { ask(delivery: Delivery): Promise<Message>; tell(delivery: Delivery): void };

interface Receiver {
  readonly id: number;
  readonly subject: string;
  readonly queue?: string | undefined;
}

export function serveTransport(pipe: Pipe, transport: Transport) {
  const [{ ask }, { tell }] = [pipe.remote<Receivers>('receivers'), pipe.oneWay<Receivers>('receivers')];
  const stops = new Map<number, Stop>();
  pipe.closed.addEventListener('abort', () => stops.forEach((stop) => void stop()));
  return pipe.serve('transport', {
    request: (args: Parameters<Transport['request']>) => transport.request(...args),
    publish: (args: Parameters<Transport['publish']>) => transport.publish(...args),
    async respond({ id, subject, queue }: Receiver) {
      stops.set(id, await transport.respond(subject, queue, (...received) => ask([id, ...received])));
    },
    async subscribe({ id, subject }: Receiver) {
      stops.set(id, await transport.subscribe(subject, (...received) => tell([id, ...received])));
    },
    async stop(id: number) {
      await stops.get(id)?.();
      stops.delete(id);
    },
  });
}

export function openRemoteTransport(pipe: Pipe, { clock, logger }: { readonly clock: Clock; readonly logger: Logger }): Transport {
  const remote = pipe.remote<ReturnType<typeof serveTransport>>('transport');
  const oneWay = pipe.oneWay<ReturnType<typeof serveTransport>>('transport');
  const handlers = new Map<number, (message: Message, subject: string) => unknown>();
  // Track timeouts locally, so that they fire even if the main process is blocked.
  const pending = createPendingReplies(clock);
  let lastId = 0;
  let closing: Promise<void> | undefined;

  pipe.serve<Receivers>('receivers', {
    ask: async ([id, ...received]) => (await handlers.get(id)!(...received)) as Message,
    tell([id, message, subject]) {
      try {
        handlers.get(id)?.(message, subject);
      } catch (cause) {
        logger.error({ subject, err: cause }, 'a transport handler failed');
      }
    },
  });

  async function receive(
    method: 'respond' | 'subscribe',
    target: Omit<Receiver, 'id'>,
    handler: (message: Message, subject: string) => unknown,
  ) {
    assertPattern(target.subject);
    if (closing) throw new TransportClosed('the transport is closed');
    const id = ++lastId;
    handlers.set(id, handler);
    await remote[method]({ id, ...target });
    return () => stop(id);
  }

  async function stop(id: number): Promise<void> {
    await remote.stop(id);
    handlers.delete(id);
  }

  async function drain(): Promise<void> {
    await settlesWithin(transportDrainMs, Promise.all([...handlers.keys()].map(stop)), clock);
    pending.failAll(new TransportClosed('the transport was closed before a reply arrived'));
  }

  return {
    name: 'local',
    request(subject, message, options) {
      if (closing) return Promise.reject(new TransportClosed('the transport is closed'));
      return pending.add(subject, options.timeoutMs, (...settle) => void remote.request([subject, message, options]).then(...settle));
    },
    publish(subject, message) {
      assertSubject(subject);
      if (!closing) oneWay.publish([subject, message]);
    },
    respond: (subject, queue, handler) => receive('respond', { subject, queue }, handler),
    subscribe: (subject, handler) => receive('subscribe', { subject }, handler),
    connected: () => closing === undefined,
    losses: () => 0,
    close: () => (closing ??= drain()),
  };
}
