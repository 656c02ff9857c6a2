import type { Clock } from '../../src/platform/clock.ts';
import type { Random } from '../../src/platform/random.ts';
import { NoResponders, RequestTimeout, TransportClosed, type Message, type Transport } from '../../src/transport/transport.ts';
import type { Faults } from './faulty-log.ts';

interface Responder {
  readonly node: string;
  readonly handler: (message: Message, subject: string) => Promise<Message>;
}

/** Simulates a network that delays and loses requests and replies, or delivers them after their timeout. Publishing is not simulated. */
export function createFaultyNetwork(ports: { clock: Clock; random: Random; faults: Faults }) {
  const { clock, random, faults } = ports;
  let responders: Responder[] = [];
  let only: string | undefined;

  const happens = (chance: number) => faults.on && random.float() < chance;
  /** Usually fast, but occasionally slower than any timeout. */
  const travel = () => clock.sleep(happens(0.03) ? random.float() * 12_000 : faults.on ? random.float() * 20 : 1);

  function request(subject: string, message: Message, { timeoutMs }: { timeoutMs: number }): Promise<Message> {
    return new Promise((resolve, reject) => {
      const expire = (error: Error, ms: number) => void clock.sleep(ms).then(() => reject(error));
      expire(new RequestTimeout('simulated'), timeoutMs);
      if (happens(0.02)) expire(new TransportClosed('simulated'), random.float() * 50);
      void deliver(subject, message).then(
        (reply) => reply && resolve(reply),
        (error: unknown) => reject(error as Error),
      );
    });
  }

  /** Returns undefined if the request or its reply is lost. */
  async function deliver(subject: string, message: Message): Promise<Message | undefined> {
    await travel();
    if (happens(0.04)) return undefined;
    const reachable = only === undefined ? responders : responders.filter(({ node }) => node === only);
    const responder = reachable[Math.floor(random.float() * reachable.length)];
    if (responder === undefined) throw new NoResponders('simulated');
    // Clone the message, as serialization would.
    const reply = await responder.handler(structuredClone(message), subject);
    // The node crashed before its reply left, or the reply is lost.
    if (!responders.includes(responder) || happens(0.04)) return undefined;
    await travel();
    return structuredClone(reply);
  }

  const transportOf = (node: string): Transport => ({
    name: 'simulated',
    request,
    async respond(_subject, _queue, handler) {
      const responder = { node, handler };
      responders.push(responder);
      return async () => {
        responders = responders.filter((each) => each !== responder);
      };
    },
    publish() {},
    subscribe: async () => async () => {},
    connected: () => true,
    losses: () => 0,
    close: async () => {},
  });

  return {
    transportOf,
    /** From now on all requests go to this node. */
    sendOnlyTo(node: string) {
      only = node;
    },
    cutOff(node: string) {
      responders = responders.filter((each) => each.node !== node);
    },
  };
}
