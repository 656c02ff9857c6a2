import type { Clock } from '../../platform/clock.ts';
import type { RunId } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';
import { clocksOf } from '../deadline.ts';
import type { Generations, Heartbeat, Phase } from './heartbeat.ts';
import type { Load } from './members.ts';

export interface OwnStatePorts {
  /** `id`: a new one for each start of a process; `startedAt`: milliseconds since the epoch. */
  readonly node: {
    readonly id: string;
    readonly name?: string;
    readonly pid?: number;
    readonly roles: readonly string[];
    readonly startedAt: number;
  };
  readonly understands: Generations;
  readonly clock: Clock;
  readonly transport: { losses(): number };
  describe(): Load;
}

/** The rate of commands is measured over this time at least. */
const loadMs = 200;

/** What this node tells about itself, and whether it hears that. */
export class OwnState {
  readonly #ports: OwnStatePorts;
  phase: Phase;
  run: RunId | null = null;
  /** It was seen that this node does not hear itself, and the others were told. */
  isDeaf = false;
  /** Since when it hears without a break, on the monotonic clock. */
  hearingSince: number;
  #seq = 0;
  /** When the last heartbeat of ours that came back was sent. */
  #echoedAt: number;
  #load: { readonly at: number; readonly answered: number; readonly perSecond: number };

  constructor(ports: OwnStatePorts) {
    this.#ports = ports;
    this.phase = ports.node.roles.length > 0 ? 'joining' : 'serving';
    this.#echoedAt = this.hearingSince = ports.clock.monotonicMs();
    this.#load = { at: this.#echoedAt, answered: 0, perSecond: 0 };
  }

  /** This node has not heard itself for so long that it can know nothing about the others. */
  get isSilent(): boolean {
    return this.#ports.clock.monotonicMs() - this.#echoedAt > limits.memberSilentMs;
  }

  heartbeat(): Heartbeat {
    const { node, clock, transport, understands } = this.#ports;
    const { activeActors, commandsAnswered } = this.#ports.describe();
    const now = clock.monotonicMs();
    if (now - this.#load.at >= loadMs) {
      const perSecond = ((commandsAnswered - this.#load.answered) * 1000) / (now - this.#load.at);
      this.#load = { perSecond, at: now, answered: commandsAnswered };
    }
    const load = { activeActors, commandsPerSecond: this.#load.perSecond };
    const { phase, run, isDeaf: deaf } = this;
    return { ...node, seq: this.#seq, phase, deaf, losses: transport.losses(), clocks: clocksOf(clock), understands, run, ...load };
  }

  nextHeartbeat(): Heartbeat {
    this.#seq++;
    return this.heartbeat();
  }

  /** A heartbeat of ours came back. True when this node hears again. */
  hearEcho({ clocks, seq }: Heartbeat): boolean {
    // Anybody can write to the subject, and an echo of the future would hide that we are deaf.
    if (seq > this.#seq) return false;
    this.#echoedAt = Math.max(this.#echoedAt, clocks.monotonicMs);
    if (!this.isDeaf || this.isSilent) return false;
    this.isDeaf = false;
    this.hearingSince = this.#ports.clock.monotonicMs();
    return true;
  }
}
