import assert from 'node:assert/strict';
import { LogCorrupt, WrongExpectedVersion, type EventLog, type NewCommit, type NonEmpty, type StreamHead } from '../../events/event-log.ts';
import { isExpected } from '../../events/stream-chain.ts';
import type { Clock } from '../../platform/clock.ts';
import { userStreamOf, type StreamName, type UserId } from '../../events/ids.ts';
import type { Decider } from '../decider.ts';
import { versionOf, applyCommit, type CachedStream } from './cached-stream.ts';

export interface ActorStreamPorts {
  readonly log: EventLog;
  readonly decider: Decider;
  readonly clock: Clock;
  /** Loads a user's state from the log. If `known` is given, reads only the commits after it. */
  readonly recover: (userId: UserId, known?: CachedStream) => Promise<CachedStream>;
  /** Called after every append and recovery. */
  readonly saveSnapshotIfDue: (cached: CachedStream) => void;
  readonly observeAppend: (seconds: number) => void;
}

/** One user's stream in the log, together with the actor's cached state of it. */
export class ActorStream {
  readonly #userId: UserId;
  readonly #ports: ActorStreamPorts;
  #cached: CachedStream | undefined;
  /** `stale`: the stream may have newer commits. `refreshed`: they have been read, but the log has not yet confirmed the new head. */
  #freshness: 'current' | 'stale' | 'refreshed' = 'current';

  constructor(userId: UserId, ports: ActorStreamPorts) {
    this.#userId = userId;
    this.#ports = ports;
  }

  get name(): StreamName {
    return userStreamOf(this.#userId);
  }

  get cached(): CachedStream | undefined {
    return this.#cached;
  }

  /** Returns the cached state, after loading or refreshing it if necessary. */
  async load(): Promise<CachedStream> {
    const known = this.#cached;
    if (known !== undefined && this.#freshness !== 'stale') return known;
    const cached = await this.#ports.recover(this.#userId, known);
    this.#cached = cached;
    this.#freshness = known === undefined ? 'current' : 'refreshed';
    this.#ports.saveSnapshotIfDue(cached);
    return cached;
  }

  /**
   * Marks the cached state as stale after a log error. The state was derived from the log, so only newer commits need to be read.
   * Discarding it would make all actors reload their whole streams at once after a leader election.
   * If a refresh did not help, or the log is corrupt, the log may no longer match the state, so it is discarded after all.
   */
  invalidate(cause: unknown): void {
    if (this.#freshness === 'refreshed' || cause instanceof LogCorrupt) this.discard();
    else this.#freshness = 'stale';
  }

  /** Clears a state that cannot be trusted, and keeps a queued snapshot from saving it. */
  discard(): void {
    if (this.#cached !== undefined) this.#cached.snapshotEpoch = undefined;
    this.clear();
  }

  clear(): void {
    this.#cached = undefined;
    this.#freshness = 'current';
  }

  /** Appends the commits atomically and applies them to the cached state. Log errors propagate to the caller. */
  async append(cached: CachedStream, commits: NonEmpty<CommandCommit>): Promise<NonEmpty<StreamHead>> {
    const { log, decider, clock, observeAppend, saveSnapshotIfDue } = this.#ports;
    const [first, ...others] = commits;
    const startedAt = clock.monotonicMs();
    const heads: NonEmpty<StreamHead> =
      others.length === 0 || log.appendAll === undefined
        ? [await log.append(this.name, cached.head, first.commit)]
        : await log.appendAll(this.name, cached.head, [first.commit, ...others.map(({ commit }) => commit)]);
    observeAppend((clock.monotonicMs() - startedAt) / 1000);
    for (const [index, { commit, idHash }] of commits.entries()) {
      const head = heads[index];
      assert(
        head?.version === versionOf(cached.head) + commit.events.length,
        `${this.name}: the log returned the unexpected version ${head?.version}`,
      );
      applyCommit(cached, commit, head, idHash, decider);
    }
    this.#freshness = 'current';
    saveSnapshotIfDue(cached);
    return heads;
  }

  /**
   * Confirms that the cached state is current.
   * @throws {WrongExpectedVersion} if the stream has newer commits. Log errors propagate.
   */
  async confirmHead(cached: CachedStream): Promise<void> {
    const head = await this.#ports.log.head(this.name);
    if (!isExpected(cached.head, head === 'no-stream' ? undefined : head)) throw new WrongExpectedVersion(this.name);
    this.#freshness = 'current';
  }
}

/** A commit, and the hash of the id of the command that caused it. */
export interface CommandCommit {
  readonly commit: NewCommit;
  readonly idHash: number;
}
