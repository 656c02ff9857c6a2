import type { Clock } from '../../platform/clock.ts';
import type { Metrics } from '../../platform/metrics.ts';
import { shardOf } from '../../transport/subjects.ts';
import type { UserId } from '../../events/ids.ts';
import { Actor, type ActorPorts } from './actor.ts';
import type { CachedStream } from './cached-stream.ts';

/** How many actors to check between yields to the event loop after shards have moved. A hundred take a fraction of a millisecond. */
const movedActorsPerSlice = 500;

export interface ActorTableLimits {
  readonly activeActorsMax: number;
  readonly passivateAfterMs: number;
  readonly passivationScanMax: number;
}

export interface ActorTablePorts extends Omit<ActorPorts, 'onStopped'> {
  readonly metrics: Pick<Metrics, 'activeActors'>;
  readonly onEvicted: (cached: CachedStream) => void;
}

/** An LRU cache of this node's actors. */
export class ActorTable {
  readonly #actorPorts: ActorPorts;
  readonly #limits: ActorTableLimits;
  readonly #metrics: Pick<Metrics, 'activeActors'>;
  readonly #clock: Clock;
  readonly #onEvicted: ActorTablePorts['onEvicted'];
  /** Ordered from least to most recently used. */
  readonly #actors = new Map<UserId, Actor>();

  constructor(ports: ActorTablePorts, limits: ActorTableLimits) {
    this.#actorPorts = { ...ports, onStopped: (actor) => this.#actors.get(actor.userId) === actor && this.#remove(actor) };
    this.#limits = limits;
    this.#metrics = ports.metrics;
    this.#clock = ports.clock;
    this.#onEvicted = ports.onEvicted;
  }

  get size(): number {
    return this.#actors.size;
  }

  *loadedStreams(): Generator<CachedStream> {
    for (const { cached } of this.#actors.values()) if (cached !== undefined) yield cached;
  }

  /** Returns a user's actor, creating it if necessary, and marks it as recently used. Returns undefined if the table is full. */
  activate(userId: UserId): Actor | undefined {
    let actor = this.#actors.get(userId);
    const isNew = actor === undefined;
    if (!isNew) this.#actors.delete(userId);
    else if (this.size >= this.#limits.activeActorsMax && !this.#evictOldest()) return undefined;
    actor ??= new Actor(userId, this.#actorPorts);
    actor.lastUsedAt = this.#clock.monotonicMs();
    this.#actors.set(userId, actor);
    if (isNew) this.#metrics.activeActors.set(this.size);
    return actor;
  }

  /** Returns false if the actor is busy or is no longer in the table. */
  evict(actor: Actor): boolean {
    const { cached } = actor;
    if (this.#actors.get(actor.userId) !== actor || !actor.passivate()) return false;
    this.#remove(actor);
    if (cached !== undefined) this.#onEvicted(cached);
    return true;
  }

  evictIdle(): void {
    const idleCutoff = this.#clock.monotonicMs() - this.#limits.passivateAfterMs;
    for (const actor of this.#actors.values()) {
      if (actor.lastUsedAt > idleCutoff) break;
      this.evict(actor);
    }
  }

  /** Evicts the idle actors of shards that this node no longer owns. */
  async evictMoved(owns: (shard: number) => boolean, signal: AbortSignal): Promise<void> {
    // An actor that is used during the scan moves to the end. It need not be visited again, because it is checked when its command
    // completes.
    let remaining = this.size;
    for (const actor of this.#actors.values()) {
      if (!owns(shardOf(actor.userId))) this.evict(actor);
      if (--remaining <= 0) return;
      if (remaining % movedActorsPerSlice === 0) await this.#clock.sleep(0, signal);
    }
  }

  evictAll(): void {
    for (const actor of this.#actors.values()) this.evict(actor);
  }

  #evictOldest(): boolean {
    let scanned = 0;
    for (const actor of this.#actors.values()) {
      if (this.evict(actor)) return true;
      if (++scanned >= this.#limits.passivationScanMax) return false;
    }
    return false;
  }

  #remove(actor: Actor): void {
    this.#actors.delete(actor.userId);
    this.#metrics.activeActors.set(this.size);
  }
}
