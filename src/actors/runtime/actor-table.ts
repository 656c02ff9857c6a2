import type { Clock } from '../../platform/clock.ts';
import type { Metrics } from '../../platform/metrics.ts';
import { shardOf } from '../../transport/subjects.ts';
import type { ActorPorts } from './actor.ts';
import type { UserId } from '../../events/ids.ts';
import { Actor } from './actor.ts';

/** Actors that are looked at in one go when shards have moved: a fraction of a millisecond each hundred. */
const movedActorsPerSlice = 500;

export interface ActorTableBounds {
  readonly activeActorsMax: number;
  readonly passivateAfterMs: number;
  readonly passivationScanMax: number;
}

/** The actors of this node that are in memory. */
export class ActorTable {
  readonly #actorPorts: ActorPorts;
  readonly #bounds: ActorTableBounds;
  readonly #metrics: Pick<Metrics, 'activeActors'>;
  readonly #clock: Clock;
  /** In order of use, the one that was not used for longest first. */
  readonly #actors = new Map<UserId, Actor>();

  constructor(ports: Omit<ActorPorts, 'onStopped'> & { readonly metrics: Pick<Metrics, 'activeActors'> }, bounds: ActorTableBounds) {
    this.#actorPorts = { ...ports, onStopped: (actor) => this.#actors.get(actor.userId) === actor && this.#remove(actor) };
    this.#bounds = bounds;
    this.#metrics = ports.metrics;
    this.#clock = ports.clock;
  }

  get size(): number {
    return this.#actors.size;
  }

  /** The actor of a user, used last from now on; undefined when there is no room for another one. */
  activate(userId: UserId): Actor | undefined {
    let actor = this.#actors.get(userId);
    const isNew = actor === undefined;
    if (!isNew) this.#actors.delete(userId);
    else if (this.size >= this.#bounds.activeActorsMax && !this.#putAwayOldest()) return undefined;
    actor ??= new Actor(userId, this.#actorPorts);
    actor.lastUsedAt = this.#clock.monotonicMs();
    this.#actors.set(userId, actor);
    if (isNew) this.#metrics.activeActors.set(this.size);
    return actor;
  }

  /** False when it has something to do. */
  putAway(actor: Actor): boolean {
    if (this.#actors.get(actor.userId) !== actor || !actor.passivate()) return false;
    this.#remove(actor);
    return true;
  }

  putAwayIdle(): void {
    const before = this.#clock.monotonicMs() - this.#bounds.passivateAfterMs;
    for (const actor of this.#actors.values()) {
      if (actor.lastUsedAt > before) break;
      this.putAway(actor);
    }
  }

  /** Puts away the actors of shards that are not owned any more, except for those that work. */
  async putAwayMoved(owns: (shard: number) => boolean, signal: AbortSignal): Promise<void> {
    // An actor that is used in between goes to the end and needs no second look: it is looked at when its command is answered.
    let left = this.size;
    for (const actor of this.#actors.values()) {
      if (!owns(shardOf(actor.userId))) this.putAway(actor);
      if (--left <= 0) return;
      if (left % movedActorsPerSlice === 0) await this.#clock.sleep(0, signal);
    }
  }

  putAwayAll(): void {
    for (const actor of this.#actors.values()) this.putAway(actor);
  }

  #putAwayOldest(): boolean {
    let looked = 0;
    for (const actor of this.#actors.values()) {
      if (this.putAway(actor)) return true;
      if (++looked >= this.#bounds.passivationScanMax) return false;
    }
    return false;
  }

  #remove(actor: Actor): void {
    this.#actors.delete(actor.userId);
    this.#metrics.activeActors.set(this.size);
  }
}
