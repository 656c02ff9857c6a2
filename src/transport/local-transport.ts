import { settlesWithin, type Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import { createInFlight, type InFlight } from '../platform/in-flight.ts';
import { createReceivers, type Receivers } from './receivers.ts';
import { assertPattern, assertSubject } from './subject-pattern.ts';
import {
  NoResponders,
  RequestTimeout,
  TransportClosed,
  requestsRunningMax,
  transportDrainMs,
  type Message,
  type Stop,
  type Transport,
} from './transport.ts';

interface Receiver<Handler> {
  readonly subject: string;
  /** The queue group. Empty for subscribers, which all receive every message. */
  readonly queue: string | undefined;
  readonly handler: Handler;
  readonly running: InFlight;
  stopped: boolean;
}

type Responder = Receiver<(message: Message, subject: string) => Promise<Message>>;
type Subscriber = Receiver<(message: Message, subject: string) => void>;

/**
 * An in-process transport. Messages are passed by reference, so receivers must not mutate them.
 * Delivery is asynchronous, as on a network, so a handler never runs on the sender's call stack.
 */
export function createLocalTransport({ clock, logger }: { clock: Clock; logger?: Logger }): Transport {
  const responders = createReceivers<Responder>();
  const subscribers = createReceivers<Subscriber>();
  const chooseResponders = createResponderSelector(responders);
  const pending = createPendingReplies(clock);
  let closing: Promise<void> | undefined;

  function request(subject: string, message: Message, { timeoutMs }: { timeoutMs: number }): Promise<Message> {
    assertSubject(subject);
    if (closing) return Promise.reject(new TransportClosed('the transport is closed'));
    const targets = chooseResponders(subject);
    if (targets.length === 0) return Promise.reject(new NoResponders(`no responders for ${subject}`));
    if (targets.some((responder) => responder.running.count >= requestsRunningMax)) {
      return Promise.reject(new NoResponders(`${subject} is busy with ${requestsRunningMax} requests`));
    }
    return pending.add(subject, timeoutMs, (resolve) => {
      for (const responder of targets) {
        run(responder, async () => {
          // If the responder stopped after the request was sent, the request is lost and times out, as it would on a network.
          if (!responder.stopped) resolve(await responder.handler(message, subject));
        });
      }
    });
  }

  function publish(subject: string, message: Message): void {
    assertSubject(subject);
    if (closing) return;
    for (const subscriber of subscribers.find(subject)) {
      run(subscriber, async () => {
        if (!subscriber.stopped) subscriber.handler(message, subject);
      });
    }
  }

  function run(receiver: Responder | Subscriber, work: () => Promise<void>): void {
    const failed = (cause: unknown) => logger?.error({ subject: receiver.subject, err: cause }, 'a transport handler failed');
    void receiver.running.add(Promise.resolve().then(work).catch(failed));
  }

  function receive<R extends Responder | Subscriber>(receivers: Receivers<R>, receiver: R): Promise<Stop> {
    assertPattern(receiver.subject);
    if (closing) return Promise.reject(new TransportClosed('the transport is closed'));
    receivers.add(receiver);
    return Promise.resolve(async () => {
      receiver.stopped = true;
      receivers.remove(receiver);
      await receiver.running.drained();
    });
  }

  async function drain(): Promise<void> {
    const all = [...responders.all(), ...subscribers.all()];
    await settlesWithin(transportDrainMs, Promise.all(all.map(({ running }) => running.drained())), clock);
    for (const receiver of all) receiver.stopped = true;
    responders.clear();
    subscribers.clear();
    pending.failAll(new TransportClosed('the transport was closed before a reply arrived'));
  }

  return {
    name: 'local',
    request,
    respond: (subject, queue, handler) => receive(responders, { subject, queue, handler, running: createInFlight(), stopped: false }),
    publish,
    subscribe: (subject, handler) => receive(subscribers, { subject, queue: '', handler, running: createInFlight(), stopped: false }),
    connected: () => closing === undefined,
    losses: () => 0,
    close: () => (closing ??= drain()),
  };
}

/** Tracks requests that are waiting for a reply, each with a timeout. */
export function createPendingReplies(clock: Clock) {
  const pending = new Set<(reason: Error) => void>();
  return {
    add: (
      subject: string,
      timeoutMs: number,
      send: (resolve: (reply: Message) => void, fail: (reason: Error) => void) => void,
    ): Promise<Message> =>
      new Promise((resolve, reject) => {
        const end = () => {
          cancel();
          pending.delete(fail);
        };
        const fail = (reason: Error) => {
          end();
          reject(reason);
        };
        const cancel = clock.after(timeoutMs, () => fail(new RequestTimeout(`no reply on ${subject} within ${timeoutMs} ms`)));
        pending.add(fail);
        send((reply) => {
          end();
          resolve(reply);
        }, fail);
      }),
    failAll(reason: Error): void {
      for (const fail of pending) fail(reason);
    },
  };
}

/** Selects one responder from each queue group in round-robin order, plus all responders without a group. */
function createResponderSelector(responders: Receivers<Responder>): (subject: string) => Responder[] {
  const turns = new Map<string, number>();
  return (subject) => {
    const found = responders.find(subject);
    if (found.length < 2) return found;
    const queues = new Set(found.flatMap(({ queue }) => queue ?? []));
    const chosen = [...queues].map((queue) => {
      const group = found.filter((responder) => responder.queue === queue);
      const turn = (turns.get(queue) ?? 0) + 1;
      turns.set(queue, turn);
      return group[turn % group.length]!;
    });
    return [...chosen, ...found.filter(({ queue }) => queue === undefined)];
  };
}
