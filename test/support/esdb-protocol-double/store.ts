// The double's in-memory storage: a log of records at byte offsets, and an index by stream. File names in the comments refer to
// src/EventStore.Core/ in the EventStore/EventStore repository.

export interface ProposedEvent {
  readonly id: string;
  readonly type: string;
  readonly contentType: string;
  readonly data: Uint8Array;
  readonly metadata: Uint8Array;
}

export interface StoredEvent extends ProposedEvent {
  readonly stream: string;
  readonly revision: number;
  /** Both the commit and the prepare position. */
  readonly position: number;
}

export type Expected = 'any' | 'no-stream' | 'stream-exists' | number;

export type AppendOutcome =
  | { readonly kind: 'appended'; readonly revision: number; readonly position: number }
  | { readonly kind: 'wrong-expected-version'; readonly current: number };

/** The overhead per record. The value is arbitrary, and only makes the positions non-consecutive. */
const recordBytes = 150;

/** A server with a long history, whose positions do not fit into 32 bits. */
const firstPosition = 3e12;

export class Store {
  readonly all: StoredEvent[] = [];
  readonly streams = new Map<string, StoredEvent[]>();
  /** The offset of the next record. */
  #end = firstPosition;
  readonly #replicating = new Set<{ readonly from: number }>();
  readonly #appended = new Set<() => void>();

  // Services/Storage/ReaderIndex/IndexWriter.cs, CheckCommit: the expected version must be the current one. An older version succeeds
  // idempotently if the events that follow it have the same ids.
  append(stream: string, expected: Expected, events: readonly ProposedEvent[]): AppendOutcome {
    const existing = this.streams.get(stream) ?? [];
    const current = existing.length - 1;
    const wanted = expected === 'no-stream' ? -1 : expected;
    if (wanted === 'stream-exists' && current < 0) return { kind: 'wrong-expected-version', current };
    if (typeof wanted === 'number') {
      const following = existing.slice(wanted + 1, wanted + 1 + events.length);
      const same = following.length === events.length && following.every(({ id }, index) => id === events[index]?.id);
      const last = following.at(-1);
      if (wanted < current && same && last) return { kind: 'appended', revision: last.revision, position: last.position };
      if (wanted !== current) return { kind: 'wrong-expected-version', current };
    }
    // Services/Storage/StorageWriterService.cs, WritePrepares: the events of a write are consecutive records that are flushed together.
    for (const event of events) {
      const stored: StoredEvent = { ...event, stream, revision: existing.length, position: this.#end };
      this.#end += recordBytes + stream.length + event.data.length + event.metadata.length;
      existing.push(stored);
      this.all.push(stored);
    }
    this.streams.set(stream, existing);
    // Services/RequestManager/Managers/RequestManagerBase.cs, CommitIndexed, and WriteEvents.cs: a write is acknowledged once it is
    // indexed, with the position of its last record as both the commit and the prepare position.
    const last = existing.at(-1);
    for (const wake of this.#appended) wake();
    return { kind: 'appended', revision: existing.length - 1, position: last?.position ?? 0 };
  }

  // Services/Storage/StorageWriterService.cs and ReaderIndex/AllReader.cs: a write counts for version checks at once, but reads omit it and
  // everything after it until it is replicated. Only a success waits for that.
  async appendReplicated(replicate: () => Promise<unknown>, ...write: Parameters<Store['append']>): Promise<AppendOutcome> {
    const pending = { from: this.#end };
    const outcome = this.append(...write);
    if (outcome.kind !== 'appended') return outcome;
    this.#replicating.add(pending);
    await replicate();
    for (const earlier of this.#replicating) if (earlier.from <= pending.from) this.#replicating.delete(earlier);
    for (const wake of this.#appended) wake();
    return outcome;
  }

  get readableEnd(): number {
    const [oldest] = this.#replicating;
    return oldest?.from ?? this.#end;
  }

  // TransactionLog/Chunks/TFChunkReader.cs and TFChunk/TFChunkReadSide.cs: a read past the end finds nothing. Before the end, the bytes at
  // the position are taken as the length of a record, which fails unless a record starts there.
  isInsideRecord(position: number): boolean {
    return position > 0 && position < this.#end && this.all[this.indexAt(position)]?.position !== position;
  }

  /** Index in `all` of the first event at or after the position. */
  indexAt(position: number): number {
    let [low, high] = [0, this.all.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.all[middle]?.position ?? 0) < position) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  onAppend(wake: () => void): () => void {
    this.#appended.add(wake);
    return () => this.#appended.delete(wake);
  }
}
