import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import { membersSubject } from '../../transport/subjects.ts';
import type { Message, Transport } from '../../transport/transport.ts';
import { readClocks, type Deadline } from '../deadline.ts';
import { heartbeatMessage, parseHeartbeat, acceptsCommands, type Generations, type Phase } from './heartbeat.ts';
import type { Membership } from './members.ts';
import { oldestSupported } from './oldest-supported.ts';
import { OwnState, type OwnStatePorts } from './own-state.ts';
import { MemberTable } from './member-table.ts';

// Cluster membership and failure detection, from one node's point of view.
//
// Every node broadcasts a heartbeat a few times per second. When a new node appears, the others send a heartbeat immediately, so it
// discovers them within one round trip. A node is removed as soon as it announces its departure, or after `limits.memberSilentMs` without a
// heartbeat. That timeout uses only the receiver's clock, so clock skew does not matter.
//
// A node that stops receiving its own heartbeats is "deaf": it is partitioned, or its process was suspended. It gives up its shards, and
// declares no other node dead, because it cannot tell. It reports this in its heartbeats, in case they still get through. After it
// recovers, it gives every node the full timeout again.
//
// Nodes can briefly disagree, so two of them may serve the same user. That only costs a retry, because every append states its expected
// version.

/** How long a starting node listens before it assumes that it has discovered all other nodes. */
const membersSettleMs = 600;
const settleStepMs = 100;

/** The heartbeat interval, and the minimum gap between heartbeats when many nodes join at once. */
export const heartbeatMs = 400;
const heartbeatGapMs = 10;

export interface MembershipPorts extends OwnStatePorts {
  readonly transport: Transport;
  readonly space: string;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics?: Pick<Metrics, 'malformedMessages'>;
}

/** It has no `tables`, so that no read model is dropped while a node that uses it may be missing from the view. */
const oldest: Generations = { events: oldestSupported.events, messages: oldestSupported.messages };

export async function startMembership(ports: MembershipPorts): Promise<Membership> {
  const { clock, node, transport } = ports;
  const cluster = new Cluster(ports);
  const { own, table } = cluster;
  const unsubscribe = await transport.subscribe(membersSubject(ports.space), (message) => cluster.receive(message));
  const ended = new AbortController();
  const running = sendHeartbeats(cluster, clock, ended.signal);

  async function stop(): Promise<void> {
    cluster.enter('gone');
    ended.abort();
    cluster.wake();
    await Promise.all([running, unsubscribe()]);
  }

  let stopping: Promise<void> | undefined;
  return {
    nodeId: node.id,
    members: () => [table.toMember(own.heartbeat(), clock.now()), ...table.others(readClocks(clock))],
    ownerOf: (shard) => table.ownerOf(shard),
    owns: (shard) => table.ownerOf(shard) === cluster.self && !own.isEchoOverdue,
    isPartitioned: () => own.isEchoOverdue,
    isReachable: (id) => id === node.id || table.get(id)?.deaf === false,
    disconnectCount: (id) => table.get(id)?.losses ?? 0,
    // With the local transport, there are no other nodes to miss.
    supportedVersions: () => (transport.name !== 'local' && cluster.mayMissNodes() ? oldest : table.supportedVersions(ports.understands)),
    onChange(listener) {
      cluster.listeners.add(listener);
      return () => cluster.listeners.delete(listener);
    },
    nextChange: () => cluster.change.signal,
    async settled() {
      // Loading modules can block a starting process for longer than this, and one timer would then fire before any heartbeat is read.
      for (let waitedMs = 0; waitedMs < membersSettleMs; waitedMs += settleStepMs) await clock.sleep(settleStepMs);
    },
    serve: () => cluster.enter('serving'),
    setRun(run) {
      own.run = run;
      cluster.broadcast();
    },
    leave: () => cluster.enter('leaving'),
    stop: () => (stopping ??= stop()),
  };
}

async function sendHeartbeats(cluster: Cluster, clock: Clock, ended: AbortSignal): Promise<void> {
  while (!ended.aborted) {
    cluster.detectFailures();
    cluster.broadcast();
    await clock.sleep(heartbeatMs, cluster.nextWake());
    const delayMs = cluster.lastBroadcastAt + heartbeatGapMs - clock.monotonicMs();
    if (delayMs > 0) await clock.sleep(delayMs, ended);
  }
}

/** This node's view of the cluster. */
class Cluster {
  readonly self: { readonly id: string; clockOffset: Deadline };
  readonly own: OwnState;
  readonly table: MemberTable;
  readonly listeners = new Set<() => void>();
  /** Aborted, and replaced, at each change. */
  change = new AbortController();
  lastBroadcastAt = -Infinity;
  readonly #ports: MembershipPorts;
  readonly #limitLog: ReturnType<typeof createLogLimiter>;
  #wake = new AbortController();

  constructor(ports: MembershipPorts) {
    this.#ports = ports;
    this.#limitLog = createLogLimiter(ports.clock);
    this.self = { id: ports.node.id, clockOffset: this.#clockOffsetOf(readClocks(ports.clock)) };
    this.own = new OwnState(ports);
    this.table = new MemberTable(this.self);
  }

  /** Sends the next heartbeat early. */
  wake(): void {
    this.#wake.abort();
  }

  nextWake(): AbortSignal {
    this.#wake = new AbortController();
    return this.#wake.signal;
  }

  broadcast(): void {
    const { clock, transport, space } = this.#ports;
    this.lastBroadcastAt = clock.monotonicMs();
    this.self.clockOffset = this.#clockOffsetOf(readClocks(clock));
    transport.publish(membersSubject(space), heartbeatMessage(this.own.nextHeartbeat()));
  }

  enter(phase: Phase): void {
    if (this.own.phase === 'leaving' && phase === 'serving') return;
    this.own.phase = phase;
    this.#changed();
    this.broadcast();
  }

  /** Returns whether the view may be incomplete, because this node has just started, is deaf or was recently deaf. */
  mayMissNodes(): boolean {
    return this.own.isEchoOverdue || this.#ports.clock.monotonicMs() - this.own.connectedSince < limits.memberSilentMs;
  }

  receive(message: Message): void {
    const { clock, logger, metrics, node } = this.#ports;
    const heartbeat = parseHeartbeat(message);
    if (heartbeat === undefined) {
      metrics?.malformedMessages.inc();
      const { type, format } = message;
      return this.#limitLog((skipped) => logger.warn({ type, format, skipped }, 'ignored an invalid heartbeat'));
    }
    if (heartbeat.id === node.id) {
      if (!this.own.receiveEcho(heartbeat)) return;
      logger.info({}, 'this node is receiving heartbeats again');
      this.#changed();
      return this.broadcast();
    }
    const change = this.table.receive(heartbeat, this.#clockOffsetOf(heartbeat.clocks), clock.monotonicMs());
    if (change === 'nothing') return;
    const fields = { node: heartbeat.id, nodeName: heartbeat.name, roles: heartbeat.roles };
    if (change === 'full') {
      return this.#limitLog((skipped) =>
        logger.error({ ...fields, skipped }, `ignored a node: the cluster has ${limits.membersMax} nodes already`),
      );
    }
    if (change !== 'changed') logger.info(fields, change === 'joined' ? 'node joined' : 'node left');
    this.#changed();
    // Let the new node discover this one immediately.
    if (change === 'joined') this.wake();
  }

  /** Detects missing heartbeats from this node and from other nodes. */
  detectFailures(): void {
    const { clock, logger } = this.#ports;
    if (this.own.isEchoOverdue) {
      if (this.own.isDeaf) return;
      this.own.isDeaf = true;
      logger.warn(
        {},
        'this node is not receiving its own heartbeats: it is partitioned or was suspended, and serves no commands until it recovers',
      );
      return this.#changed();
    }
    if (this.mayMissNodes()) return;
    const expired = this.table.removeExpired(clock.monotonicMs() - limits.memberSilentMs);
    for (const { id, roles } of expired) logger.warn({ node: id, roles }, 'node did not respond');
    if (expired.length > 0) this.#changed();
  }

  #changed(): void {
    const { roles } = this.#ports.node;
    this.table.assignShards(acceptsCommands({ roles, phase: this.own.phase, deaf: this.own.isDeaf }));
    const before = this.change;
    this.change = new AbortController();
    before.abort();
    for (const listener of this.listeners) listener();
  }

  /** Returns the offsets of a node's clocks from this node's monotonic clock. */
  #clockOffsetOf(clocks: Deadline): Deadline {
    const now = this.#ports.clock.monotonicMs();
    return { monotonicMs: clocks.monotonicMs - now, wallMs: clocks.wallMs - now };
  }
}
