import { setMaxListeners } from 'node:events';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import { membersSubject } from '../../transport/subjects.ts';
import type { Message, Transport } from '../../transport/transport.ts';
import { clocksOf } from '../deadline.ts';
import { oldestFormat } from '../messages.ts';
import type { Deadline } from '../deadline.ts';
import { heartbeatMessage, parseHeartbeat, takesCommands } from './heartbeat.ts';
import type { Generations, Phase } from './heartbeat.ts';
import type { Membership } from './members.ts';
import { OwnState } from './own-state.ts';
import type { OwnStatePorts } from './own-state.ts';
import { MemberTable } from './member-table.ts';

// WHO IS THERE, as one node sees it. Nodes send heartbeats a few times a second. A node that hears a new one answers with a heartbeat at once, so that
// the newcomer knows all others within a round trip. A node that says goodbye has left at once. A node that is silent for `limits.memberSilentMs` is
// held dead. Only the clock of the listener counts for that: clocks of nodes are never compared.
//
// A node that does not hear its own heartbeats is deaf: cut off, or stopped until a moment ago. It owns nothing, and holds nobody dead, since it cannot
// know. It says so, in case that others still hear it. When it hears again, everybody gets the whole time to be heard.
//
// Views of nodes differ for moments, and two may serve one user. That costs a retry: every append names the version that it expects.

/** How long a node that starts listens before it takes for granted that it has heard everybody. */
const membersSettleMs = 600;

/** How often a node says that it is there, and how long it rests in between, however many newcomers want to hear it. */
export const heartbeatMs = 400;
const heartbeatGapMs = 10;

export interface MembershipPorts extends OwnStatePorts {
  readonly transport: Transport;
  readonly space: string;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics?: Pick<Metrics, 'malformedMessages'>;
}

/** What the first released version reads. */
const oldest: Generations = { events: 1, messages: oldestFormat };

export async function startMembership(ports: MembershipPorts): Promise<Membership> {
  const { clock, node, transport } = ports;
  const cluster = new Cluster(ports);
  const { own, table } = cluster;
  const unsubscribe = await transport.subscribe(membersSubject(ports.space), (message) => cluster.hear(message));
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
    members: () => [table.memberOf(own.heartbeat(), clock.now()), ...table.others(clocksOf(clock))],
    ownerOf: (shard) => table.ownerOf(shard),
    owns: (shard) => table.ownerOf(shard) === cluster.self && !own.isSilent,
    isCutOff: () => own.isSilent,
    isAnswering: (id) => id === node.id || table.get(id)?.deaf === false,
    lossesOf: (id) => table.get(id)?.losses ?? 0,
    // Within one process there are no nodes that a newcomer could miss.
    understood: () => (transport.name !== 'local' && cluster.mayMissNodes() ? oldest : table.understood(ports.understands)),
    onChange(listener) {
      cluster.listeners.add(listener);
      return () => cluster.listeners.delete(listener);
    },
    nextChange: () => cluster.change.signal,
    settled: () => clock.sleep(membersSettleMs),
    serve: () => cluster.enter('serving'),
    joinRun(run) {
      own.run = run;
      cluster.speak();
    },
    leave: () => cluster.enter('leaving'),
    stop: () => (stopping ??= stop()),
  };
}

async function sendHeartbeats(cluster: Cluster, clock: Clock, ended: AbortSignal): Promise<void> {
  while (!ended.aborted) {
    cluster.checkSilence();
    cluster.speak();
    await clock.sleep(heartbeatMs, cluster.nextWake());
    const restMs = cluster.spokeAt + heartbeatGapMs - clock.monotonicMs();
    if (restMs > 0) await clock.sleep(restMs, ended);
  }
}

/** The state of one node's view, and what changes it. */
class Cluster {
  readonly self: { readonly id: string; ahead: Deadline };
  readonly own: OwnState;
  readonly table: MemberTable;
  readonly listeners = new Set<() => void>();
  /** Aborted, and replaced, at each change. */
  change = newChange();
  spokeAt = -Infinity;
  readonly #ports: MembershipPorts;
  readonly #rarely: ReturnType<typeof createLogLimiter>;
  #wake = new AbortController();

  constructor(ports: MembershipPorts) {
    this.#ports = ports;
    this.#rarely = createLogLimiter(ports.clock);
    this.self = { id: ports.node.id, ahead: this.#aheadOf(clocksOf(ports.clock)) };
    this.own = new OwnState(ports);
    this.table = new MemberTable(this.self);
  }

  /** The next heartbeat need not wait. */
  wake(): void {
    this.#wake.abort();
  }

  nextWake(): AbortSignal {
    this.#wake = new AbortController();
    return this.#wake.signal;
  }

  speak(): void {
    const { clock, transport, space } = this.#ports;
    this.spokeAt = clock.monotonicMs();
    this.self.ahead = this.#aheadOf(clocksOf(clock));
    transport.publish(membersSubject(space), heartbeatMessage(this.own.nextHeartbeat()));
  }

  enter(phase: Phase): void {
    if (this.own.phase === 'leaving' && phase === 'serving') return;
    this.own.phase = phase;
    this.#changed();
    this.speak();
  }

  /** While a node starts, or was deaf until a moment ago, there may be others that it has not heard yet. */
  mayMissNodes(): boolean {
    return this.own.isSilent || this.#ports.clock.monotonicMs() - this.own.hearingSince < limits.memberSilentMs;
  }

  hear(message: Message): void {
    const { clock, logger, metrics, node } = this.#ports;
    const heartbeat = parseHeartbeat(message);
    if (heartbeat === undefined) {
      metrics?.malformedMessages.inc();
      const { type, format } = message;
      return this.#rarely((skipped) => logger.warn({ type, format, skipped }, 'ignored a message that is no heartbeat of this version'));
    }
    if (heartbeat.id === node.id) {
      if (!this.own.hearEcho(heartbeat)) return;
      logger.info({}, 'this node hears the others again');
      this.#changed();
      return this.speak();
    }
    const change = this.table.hear(heartbeat, this.#aheadOf(heartbeat.clocks), clock.monotonicMs());
    if (change === 'nothing') return;
    const about = { node: heartbeat.id, roles: heartbeat.roles };
    if (change === 'full') {
      return this.#rarely((skipped) =>
        logger.error({ ...about, skipped }, `ignored a node: the cluster has ${limits.membersMax} nodes already`),
      );
    }
    if (change !== 'changed') logger.info(about, change === 'joined' ? 'node joined' : 'node left');
    this.#changed();
    // The newcomer shall hear this node at once.
    if (change === 'joined') this.wake();
  }

  /** Looks who is silent: this node itself, or others. */
  checkSilence(): void {
    const { clock, logger } = this.#ports;
    if (this.own.isSilent) {
      if (this.own.isDeaf) return;
      this.own.isDeaf = true;
      logger.warn({}, 'this node does not hear itself: it is cut off, or was stopped, and serves nobody until it does');
      return this.#changed();
    }
    if (this.mayMissNodes()) return;
    const silent = this.table.removeSilent(clock.monotonicMs() - limits.memberSilentMs);
    for (const { id, roles } of silent) logger.warn({ node: id, roles }, 'node did not respond');
    if (silent.length > 0) this.#changed();
  }

  #changed(): void {
    const { roles } = this.#ports.node;
    this.table.place(takesCommands({ roles, phase: this.own.phase, deaf: this.own.isDeaf }));
    const before = this.change;
    this.change = newChange();
    before.abort();
    for (const listener of this.listeners) listener();
  }

  /** What the clocks of a node show more than the monotonic clock of this one. */
  #aheadOf(clocks: Deadline): Deadline {
    const now = this.#ports.clock.monotonicMs();
    return { monotonicMs: clocks.monotonicMs - now, wallMs: clocks.wallMs - now };
  }
}

/** Every command that waits for a retry listens: that many are no leak. */
function newChange(): AbortController {
  const change = new AbortController();
  setMaxListeners(0, change.signal);
  return change;
}
