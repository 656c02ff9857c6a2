import type { CommitStore, HeadSlice } from '../store.ts';
import type { EncodedCommit } from '../format.ts';
import type { Journal } from './journal.ts';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable, type StreamHead } from '../../event-log.ts';
import type { StreamName } from '../../ids.ts';

/** The in-memory contents of one journal area. */
interface Area {
  readonly commits: EncodedCommit[];
  readonly heads: Map<StreamName, StreamHead>;
  indexed: number | undefined;
}

const emptyArea = (): Area => ({ commits: [], heads: new Map(), indexed: undefined });

/**
 * Double-buffers the journal: appends fill one area while the other is flushed to the LMDB table.
 * Also serves reads of the commits that have not been flushed yet.
 */
export class JournalAreas {
  readonly #table: CommitStore;
  readonly #journal: Journal;
  #filling = emptyArea();
  #flushing: Area | undefined;
  #pendingFlush: Promise<void> | undefined;
  /** Set when a flush has an unknown outcome. Nothing is written after that. */
  fatalError: AppendOutcomeUnknown | undefined;
  /** Set while flushes fail because the table is damaged. */
  damage: LogCorrupt | undefined;

  constructor(table: CommitStore, journal: Journal) {
    this.#table = table;
    this.#journal = journal;
  }

  get isEmpty(): boolean {
    return this.#flushing === undefined && this.#filling.commits.length === 0;
  }

  /** While an area is being flushed, there is no spare area to switch to. */
  get isFlushing(): boolean {
    return this.#flushing !== undefined || this.#pendingFlush !== undefined;
  }

  get indexed(): number | undefined {
    return this.#filling.indexed ?? this.#flushing?.indexed;
  }

  head(stream: StreamName): StreamHead | undefined {
    return this.#filling.heads.get(stream) ?? this.#flushing?.heads.get(stream);
  }

  commit(number: number): Uint8Array | undefined {
    for (const area of [this.#filling, this.#flushing]) {
      const first = area?.commits[0]?.recorded.commit;
      if (first !== undefined && number >= first) return area?.commits[number - first]?.encoded;
    }
    return undefined;
  }

  /** Call this before writing the group to the journal, so that it is flushed together with the area that contains it. */
  add(group: readonly EncodedCommit[], slice: HeadSlice | undefined): void {
    for (const commit of group) this.#filling.commits.push(commit);
    for (const [stream, head] of slice?.heads ?? []) this.#filling.heads.set(stream, head);
    this.#filling.indexed = slice?.indexed ?? this.#filling.indexed;
  }

  /**
   * Flushes one area to the table. Retries a failed flush if there is one. Otherwise flushes the active area, and immediately switches
   * appends to the other.
   * @throws {LogUnavailable} if the flush can be retried.
   * @throws {AppendOutcomeUnknown}
   */
  flush(): Promise<void> {
    this.#pendingFlush ??= this.#flushOldest().finally(() => (this.#pendingFlush = undefined));
    return this.#pendingFlush;
  }

  /** Flushes all commits up to this one. Later commits may remain, so that continuous writes cannot block the caller. */
  async flushUpTo(commit: number): Promise<void> {
    while (((this.#flushing ?? this.#filling).commits[0]?.recorded.commit ?? Infinity) <= commit) await this.flush();
  }

  async #flushOldest(): Promise<void> {
    if (this.fatalError) throw this.fatalError;
    if (this.isEmpty) return;
    if (this.#flushing === undefined) {
      this.#flushing = this.#filling;
      this.#filling = emptyArea();
      this.#journal.switchArea();
    }
    const { commits, heads, indexed } = this.#flushing;
    const slice = heads.size === 0 && indexed === undefined ? undefined : { heads: [...heads], indexed };
    try {
      if (!(await this.#table.write(commits, slice)))
        throw new AppendOutcomeUnknown(`another process is writing to ${this.#table.path}: only one writer is allowed`);
    } catch (error) {
      if (error instanceof LogCorrupt) this.damage = error;
      if (!(error instanceof AppendOutcomeUnknown)) throw error;
      // If the table lacks the commits, the flush can be retried, because the journal still has them. If it has them, they may not be
      // durable.
      if (this.#table.last() === commits[0]!.recorded.commit - 1) throw new LogUnavailable(error.message, { cause: error });
      throw (this.fatalError = error);
    }
    this.#flushing = this.damage = undefined;
  }
}
