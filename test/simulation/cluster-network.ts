import { readCommandMessage } from '../../src/actors/messages.ts';
import type { Clock } from '../../src/platform/clock.ts';
import type { CommandId } from '../../src/events/ids.ts';
import type { Random } from '../../src/platform/random.ts';
import { NoResponders, RequestTimeout, TransportClosed, type Message, type Transport } from '../../src/transport/transport.ts';
import { matches } from '../../src/transport/subject-pattern.ts';
import type { Faults } from './faulty-log.ts';
import type { Machine } from './machine.ts';
import { decider } from '../../src/network/commands.ts';

interface Receiver {
  readonly machine: Machine;
  readonly subject: string;
  readonly handler: (message: Message, subject: string) => unknown;
  readonly running: Set<Promise<void>>;
}

/**
 * The probabilities that a message is delayed by seconds. They vary by seed, because some bugs appear only when one kind of fault
 * dominates.
 */
export interface FaultProfile {
  readonly lateCommands: number;
  readonly lateHeartbeats: number;
}

/** A deliberate bug: command deadlines use the sender's clock. */
export type DeadlineMutant = 'uses-the-sender-clock';

/**
 * Simulates a star network around a message broker. Messages can be delayed, lost, duplicated and reordered. A machine's link can be cut in
 * one or both directions, and the broker can be partitioned in two. Messages sent during a cut are either lost or delivered when it heals.
 */
export function createClusterNetwork(ports: {
  clock: Clock;
  random: Random;
  faults: Faults;
  profile: FaultProfile;
  mutant?: DeadlineMutant;
}) {
  const { clock, random, faults, profile } = ports;
  const responders = new Set<Receiver>();
  const subscribers = new Set<Receiver>();
  /** The deliveries that are held back on each cut link, by direction and machine. */
  const cuts = { out: new Map<Machine, (() => void)[]>(), in: new Map<Machine, (() => void)[]>() };
  /** Commands with an attempt that was delivered twice, which goes beyond the transport's at-most-once contract. */
  const duplicated = new Set<CommandId>();
  /** The machines on one side of a broker partition, and the deliveries that it holds back. */
  let split: { readonly side: ReadonlySet<Machine>; readonly held: (() => void)[] } | undefined;

  const happens = (chance: number) => faults.on && random.float() < chance;
  const travelMs = (late: number) => (happens(late) ? random.float() * 12_000 : faults.on ? random.float() * 20 : 1);

  /** Sends a message over one link. If the link is cut, the message is either held back or lost. */
  function pass(link: Map<Machine, (() => void)[]>, machine: Machine, deliver: () => void): void {
    const held = link.get(machine);
    if (held === undefined) deliver();
    else if (random.float() < 0.5) held.push(deliver);
  }

  function carry(from: Machine, to: Machine, late: number, arrive: () => void, onDuplicated = () => {}): void {
    pass(cuts.out, from, () => {
      if (happens(0.02)) return;
      const copies = happens(0.02) ? 2 : 1;
      if (copies > 1) onDuplicated();
      for (let copy = 0; copy < copies; copy++) void clock.sleep(travelMs(late)).then(() => cross(from, to, arrive));
    });
  }

  function cross(from: Machine, to: Machine, arrive: () => void): void {
    const deliver = () => pass(cuts.in, to, () => to.arrive(arrive));
    if (split === undefined || !arePartitioned(from, to)) deliver();
    else if (random.float() < 0.5) split.held.push(deliver);
  }

  const arePartitioned = (one: Machine, other: Machine) => split !== undefined && split.side.has(one) !== split.side.has(other);

  function applyMutant(message: Message, from: Machine, timeoutMs: number): Message {
    const copy = structuredClone(message);
    if (ports.mutant === undefined || copy.type !== 'Command') return copy;
    const wallMs = from.clock.now() + timeoutMs;
    return { ...copy, body: { ...(copy.body as object), deadline: { monotonicMs: Number.MAX_SAFE_INTEGER, wallMs } } };
  }

  function request(from: Machine, subject: string, message: Message, timeoutMs: number): Promise<Message> {
    return new Promise((resolve, reject) => {
      void from.clock.sleep(timeoutMs).then(() => reject(new RequestTimeout('simulated')));
      if (happens(0.01)) void from.clock.sleep(random.float() * 50).then(() => reject(new TransportClosed('simulated')));
      const sent = applyMutant(message, from, timeoutMs);
      pass(cuts.out, from, () => {
        const found = [...responders].find((each) => matches(each.subject, subject));
        if (found === undefined || (arePartitioned(from, found.machine) && random.float() < 0.5))
          return carry(from, from, 0, () => reject(new NoResponders('simulated')));
        const serve = () => {
          if (!responders.has(found)) return;
          const turn = Promise.resolve(found.handler(structuredClone(sent), subject)).then((reply) => {
            found.running.delete(turn);
            if (!found.machine.crashed) carry(found.machine, from, profile.lateCommands, () => resolve(structuredClone(reply as Message)));
          });
          found.running.add(turn);
        };
        carry(from, found.machine, profile.lateCommands, serve, () => {
          for (const id of commandsOf(sent)) duplicated.add(id);
        });
      });
    });
  }

  function receive(set: Set<Receiver>, receiver: Receiver) {
    set.add(receiver);
    return Promise.resolve(async () => {
      set.delete(receiver);
      await Promise.all(receiver.running);
    });
  }

  const transportOf = (machine: Machine): Transport => ({
    name: 'simulated',
    request: (subject, message, { timeoutMs }) => request(machine, subject, message, timeoutMs),
    respond: (subject, _queue, handler) => receive(responders, { machine, subject, handler, running: new Set() }),
    publish(subject, message) {
      const sent = structuredClone(message);
      for (const each of subscribers) {
        if (each.subject !== subject) continue;
        carry(machine, each.machine, profile.lateHeartbeats, () => subscribers.has(each) && each.handler(sent, subject));
      }
    },
    subscribe: (subject, handler) => receive(subscribers, { machine, subject, handler, running: new Set() }),
    connected: () => true,
    losses: () => 0,
    close: async () => {},
  });

  function heal(link: Map<Machine, (() => void)[]>, machine: Machine): void {
    const held = link.get(machine) ?? [];
    link.delete(machine);
    for (const deliver of held) deliver();
  }

  return {
    transportOf,
    duplicated,
    cut(machine: Machine, directions: readonly ('in' | 'out')[]) {
      for (const direction of directions) cuts[direction].set(machine, []);
    },
    heal(machine: Machine) {
      heal(cuts.out, machine);
      heal(cuts.in, machine);
    },
    /** Partitions the broker, so that these machines cannot reach the others. */
    splitOff(machines: readonly Machine[]) {
      split = { side: new Set(machines), held: split?.held ?? [] };
    },
    unite() {
      const held = split?.held ?? [];
      split = undefined;
      for (const deliver of held) deliver();
    },
    /** The broker drops the machine's subscriptions, as it does after a process is killed but not after a power failure. */
    forget(machine: Machine) {
      for (const set of [responders, subscribers]) for (const each of set) if (each.machine === machine) set.delete(each);
    },
  };
}

function commandsOf(message: Message): readonly CommandId[] {
  const envelopes = readCommandMessage(message, decider);
  if (typeof envelopes === 'string') throw new Error(`cannot parse a command: ${envelopes}`);
  return envelopes.map(({ commandId }) => commandId);
}
