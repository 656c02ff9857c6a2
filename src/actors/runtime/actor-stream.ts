import assert from 'node:assert/strict';
import { LogCorrupt, WrongExpectedVersion } from '../../events/event-log.ts';
import { isExpected } from '../../events/stream-chain.ts';
import type { EventLog, NewCommit, NonEmpty, StreamHead } from '../../events/event-log.ts';
import type { StreamName, UserId } from '../../events/ids.ts';
import type { Clock } from '../../platform/clock.ts';
import { userStreamOf } from '../../events/ids.ts';
import type { Decider } from '../decider.ts';
import { versionOf, apply } from './memory.ts';
import type { ActorMemory } from './memory.ts';

export interface ActorStreamPorts {
  readonly log: EventLog;
  readonly decider: Decider;
  readonly clock: Clock;
  /** `known`: what is remembered already, and goes on from there. */
  readonly recover: (userId: UserId, known?: ActorMemory) => Promise<ActorMemory>;
  /** Told after each append and recovery; keeps a snapshot when one is due. */
  readonly keepSnapshot: (memory: ActorMemory) => void;
  readonly observeAppend: (seconds: number) => void;
}

/** The stream of one user in the log, and what its actor remembers of it. */
export class ActorStream {
  readonly #userId: UserId;
  readonly #ports: ActorStreamPorts;
  #memory: ActorMemory | undefined;
  /** `behind`: the stream may go on after what is remembered. `read again`: it was read up to its end, and nothing has confirmed that yet. */
  #trust: 'sure' | 'behind' | 'read again' = 'sure';

  constructor(userId: UserId, ports: ActorStreamPorts) {
    this.#userId = userId;
    this.#ports = ports;
  }

  get name(): StreamName {
    return userStreamOf(this.#userId);
  }

  /** Reads of the stream what is not remembered. */
  async memory(): Promise<ActorMemory> {
    const known = this.#memory;
    if (known !== undefined && this.#trust !== 'behind') return known;
    const memory = await this.#ports.recover(this.#userId, known);
    this.#memory = memory;
    this.#trust = known === undefined ? 'sure' : 'read again';
    this.#ports.keepSnapshot(memory);
    return memory;
  }

  /**
   * The log has refused something, or did not answer. What is remembered was in the log, so only what follows it must be read. A server that is elected would
   * otherwise be asked for whole streams by all actors at once. If that does not help, the log is not the one that is remembered, and all is read.
   */
  doubt(cause: unknown): void {
    if (this.#trust === 'read again' || cause instanceof LogCorrupt) this.forget();
    else this.#trust = 'behind';
  }

  forget(): void {
    this.#memory = undefined;
    this.#trust = 'sure';
  }

  /** Appends all the commits or none, and remembers them. @throws what the log throws. */
  async append(memory: ActorMemory, commits: NonEmpty<CommandCommit>): Promise<NonEmpty<StreamHead>> {
    const { log, decider, clock, observeAppend, keepSnapshot } = this.#ports;
    const [first, ...others] = commits;
    const begunAt = clock.monotonicMs();
    const heads: NonEmpty<StreamHead> =
      others.length === 0 || log.appendAll === undefined
        ? [await log.append(this.name, memory.head, first.commit)]
        : await log.appendAll(this.name, memory.head, [first.commit, ...others.map(({ commit }) => commit)]);
    observeAppend((clock.monotonicMs() - begunAt) / 1000);
    for (const [index, { commit, idHash }] of commits.entries()) {
      const head = heads[index];
      assert(head?.version === versionOf(memory.head) + commit.events.length, `${this.name}: the log gave version ${head?.version}`);
      apply(memory, commit, head, idHash, decider);
    }
    this.#trust = 'sure';
    keepSnapshot(memory);
    return heads;
  }

  /** @throws {WrongExpectedVersion} when the stream has gone on since it was read, and what the log throws. */
  async checkHead(memory: ActorMemory): Promise<void> {
    const head = await this.#ports.log.head(this.name);
    if (!isExpected(memory.head, head === 'no-stream' ? undefined : head)) throw new WrongExpectedVersion(this.name);
    this.#trust = 'sure';
  }
}

/** A commit, and the hash of the id of the command that caused it. */
export interface CommandCommit {
  readonly commit: NewCommit;
  readonly idHash: number;
}
