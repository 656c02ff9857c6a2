import type { Clock } from '../../platform/clock.ts';
import type { RunId } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';
import { readClocks } from '../deadline.ts';
import type { Generations, Heartbeat, Phase } from './heartbeat.ts';
import type { Load } from './members.ts';
import type { Transport } from '../../transport/transport.ts';

export interface OwnStatePorts {
  /** `id` is new for every process start. `startedAt` is in milliseconds since the epoch. */
  readonly node: {
    readonly id: string;
    readonly name?: string;
    readonly pid?: number;
    readonly extension?: string;
    readonly roles: readonly string[];
    readonly startedAt: number;
  };
  readonly understands: Generations;
  readonly clock: Clock;
  readonly transport: Pick<Transport, 'name' | 'losses'>;
  getActorStats(): Load;
}

/** The minimum window for measuring the command rate. */
const rateWindowMs = 200;

/** Builds this node's heartbeats, and tracks whether they are echoed back by the transport. */
export class OwnState {
  readonly #ports: OwnStatePorts;
  phase: Phase;
  run: RunId | null = null;
  /** Set when the failure detector notices that echoes are overdue. Heartbeats report it to the other nodes. */
  isDeaf = false;
  /** When this node started or last recovered from being deaf, on the monotonic clock. */
  connectedSince: number;
  #seq = 0;
  /** The send time of the latest heartbeat that was echoed back. */
  #echoedAt: number;
  #load: { readonly at: number; readonly completed: number; readonly perSecond: number };

  constructor(ports: OwnStatePorts) {
    this.#ports = ports;
    this.phase = ports.node.roles.length > 0 ? 'joining' : 'serving';
    this.#echoedAt = this.connectedSince = ports.clock.monotonicMs();
    this.#load = { at: this.#echoedAt, completed: 0, perSecond: 0 };
  }

  /**
   * True if no echo has arrived for so long that this node's view of the cluster cannot be trusted. A node without a network cannot be
   * partitioned, however long it was busy or suspended.
   */
  get isEchoOverdue(): boolean {
    return this.#ports.transport.name !== 'local' && this.#ports.clock.monotonicMs() - this.#echoedAt > limits.memberSilentMs;
  }

  heartbeat(): Heartbeat {
    const { node, clock, transport, understands } = this.#ports;
    const { activeActors, commandsCompleted } = this.#ports.getActorStats();
    const now = clock.monotonicMs();
    if (now - this.#load.at >= rateWindowMs) {
      const perSecond = ((commandsCompleted - this.#load.completed) * 1000) / (now - this.#load.at);
      this.#load = { perSecond, at: now, completed: commandsCompleted };
    }
    const load = { activeActors, commandsPerSecond: this.#load.perSecond };
    const { phase, run, isDeaf: deaf } = this;
    return { ...node, seq: this.#seq, phase, deaf, losses: transport.losses(), clocks: readClocks(clock), understands, run, ...load };
  }

  nextHeartbeat(): Heartbeat {
    this.#seq++;
    return this.heartbeat();
  }

  /** Records the echo of one of this node's heartbeats. Returns true if the node has just recovered from being deaf. */
  receiveEcho({ clocks, seq }: Heartbeat): boolean {
    // Any NATS client can publish to the subject, and a forged future heartbeat would hide that this node is deaf.
    if (seq > this.#seq) return false;
    this.#echoedAt = Math.max(this.#echoedAt, clocks.monotonicMs);
    if (!this.isDeaf || this.isEchoOverdue) return false;
    this.isDeaf = false;
    this.connectedSince = this.#ports.clock.monotonicMs();
    return true;
  }
}
