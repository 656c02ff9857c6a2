import { newestFormat } from '../../src/actors/messages.ts';
import { createCommandClient, type CommandClient } from '../../src/actors/command-client.ts';
import { beginRun, endRun } from '../../src/actors/cluster/runs.ts';
import { startActorHost, type ActorHost } from '../../src/actors/runtime/host.ts';
import type { Membership } from '../../src/actors/cluster/members.ts';
import { startMembership } from '../../src/actors/cluster/membership.ts';
import { createMemorySnapshots } from '../../src/actors/snapshots/snapshots.ts';
import type { Clock } from '../../src/platform/clock.ts';
import type { EventLog } from '../../src/events/event-log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { newestGeneration } from '../../src/events/codec.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createMetrics, type Metrics } from '../../src/platform/metrics.ts';
import type { Random } from '../../src/platform/random.ts';
import type { Transport } from '../../src/transport/transport.ts';
import { createFaultyLog, type Faults, type LogMutant } from './faulty-log.ts';
import { createMachine, type Machine } from './machine.ts';
import { decider } from '../../src/network/commands.ts';

export interface SimulatedNode {
  readonly id: string;
  readonly machine: Machine;
  readonly membership: Membership;
}

/** Shared, because no test reads the metrics, and creating them for each node would dominate the run time. */
const metrics: Metrics = createMetrics();

/** Starts nodes from the same components as `node.ts`, each on its own simulated machine. */
export function createNodes(ports: {
  world: Clock;
  random: Random;
  faults: Faults;
  truth: EventLog;
  transportOf: (machine: Machine) => Transport;
  mutant?: LogMutant | undefined;
}) {
  const { world, random, faults, truth, mutant } = ports;
  const snapshots = createMemorySnapshots(2);
  let count = 0;

  async function begin(role: string, load: () => ActorHost | undefined) {
    const machine = createMachine(world, random);
    const id = `${role}-${++count}`;
    const shared = { transport: ports.transportOf(machine), space: 's', clock: machine.clock, random, logger: silentLogger, metrics };
    const membership = await startMembership({
      ...shared,
      node: { id, roles: [role], startedAt: machine.clock.now() },
      understands: { events: newestGeneration(eventTypes), messages: newestFormat(decider.formats) },
      getActorStats: () => load() ?? { activeActors: 0, commandsCompleted: 0 },
    });
    return { machine, id, shared, membership };
  }

  /** Returns the machine's view of the log. Results are held back while the machine is suspended. */
  function logOf(machine: Machine) {
    const faulty = createFaultyLog({ inner: truth, clock: world, random, faults, ...(mutant && { mutant }) });
    const { log } = faulty;
    async function* read(...args: Parameters<EventLog['read']>) {
      const batches = log.read(...args)[Symbol.asyncIterator]();
      for (;;) {
        const next = await machine.observe(batches.next());
        if (next.done) return;
        yield next.value;
      }
    }
    const seen: EventLog = {
      ...log,
      append: (...args) => machine.observe(log.append(...args)),
      head: (...args) => machine.observe(log.head(...args)),
      commitAt: (position) => machine.observe(log.commitAt(position)),
      tail: () => machine.observe(log.tail()),
      read,
    };
    return { log: seen, crash: faulty.crash };
  }

  return {
    async startActors(): Promise<SimulatedNode & { readonly crash: () => void; readonly leave: () => Promise<void> }> {
      let host: ActorHost | undefined;
      const { machine, id, shared, membership } = await begin('actors', () => host);
      const { log, crash } = logOf(machine);
      await membership.settled();
      const run = await beginRun({ ...shared, log, membership, label: id }).catch(() => undefined);
      host = await startActorHost({
        decider,
        eventTypes,
        ...shared,
        log,
        membership,
        snapshots,
        limits: { snapshotEveryEvents: 4, recoveriesMax: 1, mailboxSizeMax: 3, leaveMs: 1_000 },
      });
      const { stop } = host;
      return {
        id,
        machine,
        membership,
        crash() {
          machine.crash();
          crash();
        },
        async leave() {
          await stop();
          if (run) await endRun({ ...shared, log, membership, run: run.id }).catch(() => {});
          await membership.stop();
          machine.crash();
          crash();
        },
      };
    },
    async startGateway(): Promise<SimulatedNode & { readonly commands: CommandClient }> {
      const { machine, id, shared, membership } = await begin('gateway', () => undefined);
      return { id, machine, membership, commands: createCommandClient({ decider, ...shared, membership }) };
    },
  };
}
