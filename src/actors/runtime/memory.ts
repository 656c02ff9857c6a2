import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { LogCorrupt, WrongExpectedVersion, headAfter, isExpected } from '../../events/event-log.ts';
import type { EventLog, ExpectedVersion, NewCommit, NonEmpty, RecordedCommit, StreamHead } from '../../events/event-log.ts';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import type { CommandId, LogId, StreamName, UserId } from '../../events/ids.ts';
import type { Clock } from '../../platform/clock.ts';
import { userStreamOf } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';
import type { ActorState, Decider } from '../decider.ts';

/** What an actor knows of its stream, up to and with `head`. It depends on the stream alone. */
export interface ActorMemory {
  state: ActorState;
  readonly remembered: RememberedCommands;
  head: ExpectedVersion;
  /** Of the last commit, in milliseconds since the epoch: so a snapshot can be told from one of another log. */
  time: number;
  /** Up to where the last snapshot went; -1 without one. */
  snapshotVersion: number;
}

export interface LogIdentity {
  readonly id: LogId;
  readonly namespace: string;
}

export function emptyMemory(userId: UserId, decider: Decider): ActorMemory {
  return { state: decider.initial(userId), remembered: new RememberedCommands(), head: 'no-stream', time: 0, snapshotVersion: -1 };
}

export function versionOf(head: ExpectedVersion): number {
  return head === 'no-stream' ? -1 : head.version;
}

/** Applies a commit that was just appended. `head` is what the log answered, `idHash` the hash of the command's id, if a command caused it. */
export function apply(memory: ActorMemory, commit: NewCommit, head: StreamHead, idHash: number | undefined, decider: Decider): void {
  for (const event of commit.events) memory.state = decider.evolve(memory.state, ofUser(event));
  if (idHash !== undefined) memory.remembered.remember(idHash, head.position.commit, commit.time);
  memory.head = head;
  memory.time = commit.time;
}

/** Applies the next commit that was read from the stream. @throws {LogCorrupt} when it is not the next one. */
export function applyRecorded(memory: ActorMemory, commit: RecordedCommit, log: LogIdentity, decider: Decider): void {
  const predecessor = memory.head === 'no-stream' ? null : memory.head.position.commit;
  if (commit.predecessor !== predecessor || commit.firstVersion !== versionOf(memory.head) + 1) {
    throw new LogCorrupt(`${commit.stream}: commit ${commit.commit} does not follow commit ${predecessor}`);
  }
  const idHash = commit.metadata && hashOfCommandId(commit.metadata.commandId, log.namespace);
  apply(memory, commit, headAfter(log.id, commit), idHash, decider);
}

function ofUser(event: DomainEvent): UserEvent {
  if (event.type === 'RunStarted' || event.type === 'RunEnded') throw new LogCorrupt(`a ${event.type} stands in the stream of a user`);
  return event;
}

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

// One entry: hash of the id, number of the commit (low half, high half), time in seconds.
const entryWords = 4;
const secondsWord = 3;
const word = 2 ** 32;
const capacityMin = 4;
/** Up to here looking at every entry is as fast as an index. */
const entriesWithoutIndex = 512;
const none: readonly number[] = [];

export interface RememberedCommandsBounds {
  readonly rememberedCommandsMin: number;
  readonly rememberedCommandsMax: number;
  readonly rememberedCommandsMs: number;
}

/**
 * Which commands an actor has carried out: the last 256, and at least those of the last 24 hours.
 * An entry holds only a hash of the id, and the commit in which the log has the truth: 16 bytes. So a hit is a question to the log, not yet an answer.
 * What is forgotten depends on the stream alone, never on a clock: an actor that recovers remembers the same as one that lives on.
 */
export class RememberedCommands {
  #entries: Uint32Array;
  #first = 0;
  #end = 0;
  #index: ChainIndex | undefined;
  readonly #bounds: RememberedCommandsBounds;

  constructor(packed?: Uint32Array, bounds: RememberedCommandsBounds = limits) {
    this.#entries = packed ?? new Uint32Array(capacityMin * entryWords);
    this.#end = packed === undefined ? 0 : packed.length / entryWords;
    this.#bounds = bounds;
    this.#reindex();
  }

  get size(): number {
    return this.#end - this.#first;
  }

  /** What its arrays take. */
  get bytes(): number {
    return this.#entries.byteLength + (this.#index?.bytes ?? 0);
  }

  /** `time`: of the commit, in milliseconds since the epoch. */
  remember(idHash: number, commit: number, time: number): void {
    if (this.#end * entryWords === this.#entries.length) this.#makeRoom();
    const seconds = Math.floor(time / 1000);
    this.#correctTimes(seconds);
    const at = this.#end * entryWords;
    this.#entries[at] = idHash;
    this.#entries[at + 1] = commit % word;
    this.#entries[at + 2] = Math.floor(commit / word);
    this.#entries[at + secondsWord] = seconds;
    this.#index?.add(idHash, this.#end);
    this.#end++;
    this.#forget(seconds);
  }

  /** Numbers of the commits, newest first, in which a command whose id has this hash was carried out: usually none, hardly ever more than one. */
  commitsOf(idHash: number): readonly number[] {
    let found: number[] | undefined;
    const look = (entry: number) => {
      const at = entry * entryWords;
      if (this.#entries[at] === idHash) (found ??= []).push(this.#entries[at + 2]! * word + this.#entries[at + 1]!);
    };
    if (this.#index === undefined) for (let entry = this.#end - 1; entry >= this.#first; entry--) look(entry);
    else this.#index.visit(idHash, this.#first, look);
    return found ?? none;
  }

  /** The entries in order; a copy. `new RememberedCommands(packed)` remembers the same. */
  packed(): Uint32Array {
    return this.#entries.slice(this.#first * entryWords, this.#end * entryWords);
  }

  /**
   * Entries from the future were dated by a clock that ran ahead: they are at least as old as this moment. Otherwise they would be kept until that future
   * has come, and all behind them. So times never fall from one entry to the next, and the loop ends at the first one that is right.
   */
  #correctTimes(nowSeconds: number): void {
    for (let entry = this.#end - 1; entry >= this.#first; entry--) {
      const at = entry * entryWords + secondsWord;
      if (this.#entries[at]! <= nowSeconds) return;
      this.#entries[at] = nowSeconds;
    }
  }

  #forget(nowSeconds: number): void {
    const { rememberedCommandsMin, rememberedCommandsMax, rememberedCommandsMs } = this.#bounds;
    const oldest = nowSeconds - Math.ceil(rememberedCommandsMs / 1000) - 1;
    while (
      this.size > rememberedCommandsMax ||
      (this.size > rememberedCommandsMin && this.#entries[this.#first * entryWords + secondsWord]! < oldest)
    ) {
      this.#first++;
    }
  }

  /** Slides the entries to the front when a quarter is forgotten, and grows by a quarter otherwise. */
  #makeRoom(): void {
    const kept = this.#entries.subarray(this.#first * entryWords, this.#end * entryWords);
    if (this.#first > 0 && this.#first * 4 >= this.#end) {
      this.#entries.copyWithin(0, this.#first * entryWords, this.#end * entryWords);
    } else {
      this.#entries = new Uint32Array((this.size + Math.max(capacityMin, Math.ceil(this.size / 4))) * entryWords);
      this.#entries.set(kept);
    }
    this.#end -= this.#first;
    this.#first = 0;
    this.#reindex();
  }

  #reindex(): void {
    this.#index = undefined;
    if (this.#end < entriesWithoutIndex) return;
    this.#index = new ChainIndex(Math.max(this.#end, this.#entries.length / entryWords));
    for (let entry = this.#first; entry < this.#end; entry++) this.#index.add(this.#entries[entry * entryWords]!, entry);
  }
}

/**
 * Entries with the same low bits of their hash, chained from new to old, as in LZ77. A chain ends at the first entry that is forgotten, so nothing is
 * ever taken out.
 */
class ChainIndex {
  readonly #newest: Int32Array;
  readonly #older: Int32Array;
  readonly #mask: number;

  constructor(capacity: number) {
    const buckets = 2 ** Math.floor(Math.log2(capacity));
    this.#newest = new Int32Array(buckets).fill(-1);
    this.#older = new Int32Array(capacity);
    this.#mask = buckets - 1;
  }

  get bytes(): number {
    return this.#newest.byteLength + this.#older.byteLength;
  }

  add(idHash: number, entry: number): void {
    const bucket = idHash & this.#mask;
    this.#older[entry] = this.#newest[bucket]!;
    this.#newest[bucket] = entry;
  }

  visit(idHash: number, first: number, look: (entry: number) => void): void {
    for (let entry = this.#newest[idHash & this.#mask]!; entry >= first; entry = this.#older[entry]!) look(entry);
  }
}

/** Seeded with the random name space of the log, so that nobody outside can choose ids that collide and make an actor read its log again and again. */
export function hashOfCommandId(commandId: CommandId, namespace: string): number {
  // As text of one character for each byte: a buffer takes longer to make than the hash.
  const bytes = hash('sha256', namespace + commandId, 'binary');
  const lowBytes = (bytes.charCodeAt(1) << 16) | (bytes.charCodeAt(2) << 8) | bytes.charCodeAt(3);
  return bytes.charCodeAt(0) * 2 ** 24 + lowBytes;
}

/** A commit, and the hash of the id of the command that caused it. */
export interface CommandCommit {
  readonly commit: NewCommit;
  readonly idHash: number;
}
