import type { CommitStore, HeadSlice } from '../store.ts';
import type { EncodedCommit } from '../format.ts';
import type { Journal } from './journal.ts';
import { AppendOutcomeUnknown, LogUnavailable } from '../../event-log.ts';
import type { StreamHead } from '../../event-log.ts';
import type { StreamName } from '../../ids.ts';

/** What one area of the journal holds, in memory. */
interface Area {
  readonly commits: EncodedCommit[];
  readonly heads: Map<StreamName, StreamHead>;
  indexed: number | undefined;
}

const emptyArea = (): Area => ({ commits: [], heads: new Map(), indexed: undefined });

/**
 * The two areas of the journal: one is filled by appends while the commits of the other move to the table.
 * What is not in the table yet is read from here.
 */
export class JournalAreas {
  readonly #table: CommitStore;
  readonly #journal: Journal;
  #filling = emptyArea();
  #moving: Area | undefined;
  #move: Promise<void> | undefined;
  /** Set once it is not known what the table holds. Nothing is written after that. */
  broken: AppendOutcomeUnknown | undefined;

  constructor(table: CommitStore, journal: Journal) {
    this.#table = table;
    this.#journal = journal;
  }

  get isEmpty(): boolean {
    return this.#moving === undefined && this.#filling.commits.length === 0;
  }

  /** No area is free while one is on its way. */
  get isMoving(): boolean {
    return this.#moving !== undefined || this.#move !== undefined;
  }

  get indexed(): number | undefined {
    return this.#filling.indexed ?? this.#moving?.indexed;
  }

  head(stream: StreamName): StreamHead | undefined {
    return this.#filling.heads.get(stream) ?? this.#moving?.heads.get(stream);
  }

  commit(number: number): Uint8Array | undefined {
    for (const area of [this.#filling, this.#moving]) {
      const first = area?.commits[0]?.recorded.commit;
      if (first !== undefined && number >= first) return area?.commits[number - first]?.encoded;
    }
    return undefined;
  }

  /** Call this before the journal writes the group, so that the group moves together with the area in which it stands. */
  add(group: readonly EncodedCommit[], slice: HeadSlice | undefined): void {
    for (const commit of group) this.#filling.commits.push(commit);
    for (const [stream, head] of slice?.heads ?? []) this.#filling.heads.set(stream, head);
    this.#filling.indexed = slice?.indexed ?? this.#filling.indexed;
  }

  /**
   * Moves one area to the table: one that failed before, otherwise the one that was filled until now. The other one takes appends as soon as this begins.
   * @throws {LogUnavailable} when it can be tried again. @throws {AppendOutcomeUnknown}
   */
  move(): Promise<void> {
    this.#move ??= this.#moveOldest().finally(() => (this.#move = undefined));
    return this.#move;
  }

  /** Moves all commits up to this one. Later ones may stay, so that busy writers do not keep the caller waiting. */
  async moveUpTo(commit: number): Promise<void> {
    while (((this.#moving ?? this.#filling).commits[0]?.recorded.commit ?? Infinity) <= commit) await this.move();
  }

  async #moveOldest(): Promise<void> {
    if (this.broken) throw this.broken;
    if (this.isEmpty) return;
    if (this.#moving === undefined) {
      this.#moving = this.#filling;
      this.#filling = emptyArea();
      this.#journal.turn();
    }
    const { commits, heads, indexed } = this.#moving;
    const slice = heads.size === 0 && indexed === undefined ? undefined : { heads: [...heads], indexed };
    try {
      if (!(await this.#table.write(commits, slice)))
        throw new AppendOutcomeUnknown(`another process writes ${this.#table.path}: only one may`);
    } catch (error) {
      if (!(error instanceof AppendOutcomeUnknown)) throw error;
      // What is not in the table can be tried again, since the journal has it. What is there may not be on disk.
      if (this.#table.last() === commits[0]!.recorded.commit - 1) throw new LogUnavailable(error.message, { cause: error });
      throw (this.broken = error);
    }
    this.#moving = undefined;
  }
}
