import { limits } from '../../../config/limits.ts';
import { commitsPerBatchMax, commitsPerReadMax } from '../../../events/batches.ts';
import { LogUnavailable, type EventLog, type RecordedCommit } from '../../../events/event-log.ts';
import type { Clock } from '../../../platform/clock.ts';

/** How long a reader stays open for the consumer's next request. */
export const readerIdleMs = 5_000;

/** Keeps log subscriptions open between pages. On JetStream, each new one creates a consumer, which requires consensus. */
export class LogReaders {
  readonly #log: EventLog;
  readonly #clock: Clock;
  /** Oldest first, each with the function that cancels its expiry. */
  readonly #idle = new Map<LogReader, () => void>();
  #isClosed = false;

  constructor({ log, clock }: { readonly log: EventLog; readonly clock: Clock }) {
    this.#log = log;
    this.#clock = clock;
  }

  /** Returns a reader of the commits after this one. An idle reader may be a little behind, if other gateways served the last pages. */
  acquire(after: number): LogReader {
    const reader = [...this.#idle.keys()].findLast((idle) => idle.after <= after && after - idle.after <= commitsPerBatchMax);
    if (reader === undefined) return new LogReader(this.#log, this.#clock, after);
    this.#remove(reader).skipTo(after);
    return reader;
  }

  release(reader: LogReader): void {
    if (this.#isClosed || reader.hasFailed) return void reader.close();
    this.#idle.set(
      reader,
      this.#clock.after(readerIdleMs, () => void this.#remove(reader).close()),
    );
    if (this.#idle.size > limits.feedConsumersMax) void this.#remove(this.#idle.keys().next().value!).close();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#idle.keys()].map((reader) => this.#remove(reader).close()));
  }

  #remove(reader: LogReader): LogReader {
    this.#idle.get(reader)?.();
    this.#idle.delete(reader);
    return reader;
  }
}

/** A log subscription that holds at most a few batches, and that a caller can stop waiting for without losing commits. */
export class LogReader {
  readonly #clock: Clock;
  readonly #closing = new AbortController();
  readonly #batches: AsyncIterator<readonly RecordedCommit[]>;
  #after: number;
  #unread: readonly RecordedCommit[] = [];
  #isFetching = false;
  #failure: Error | undefined;
  #wake: (() => void) | undefined;

  constructor(log: EventLog, clock: Clock, after: number) {
    this.#clock = clock;
    this.#after = after;
    const batches = log.subscribe(after === 0 ? 'start' : { logId: log.id, commit: after, index: 0 }, this.#closing.signal);
    this.#batches = batches[Symbol.asyncIterator]();
  }

  get after(): number {
    return this.#after;
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  /** Returns the next commits without consuming them, or none after the timeout or an abort. */
  async peek(timeoutMs: number, signal: AbortSignal): Promise<readonly RecordedCommit[]> {
    if (this.#unread.length === 0 && !this.hasFailed && !signal.aborted) {
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          cancel();
          signal.removeEventListener('abort', wake);
          this.#wake = undefined;
          resolve();
        };
        const cancel = this.#clock.after(timeoutMs, wake);
        signal.addEventListener('abort', wake);
        this.#wake = wake;
        if (!this.#isFetching) void this.#fetch(1);
      });
    }
    if (this.#failure && this.#unread.length === 0) throw this.#failure;
    return this.#unread.slice(0, commitsPerReadMax);
  }

  /** Reads on while the consumer processes its page. */
  readAhead(commits: number): void {
    if (!this.#isFetching && !this.hasFailed) void this.#fetch(Math.min(commits, commitsPerBatchMax));
  }

  /** Consumes the commits up to and including this one. */
  skipTo(after: number): void {
    this.#after = after;
    const first = this.#unread.findIndex(({ commit }) => commit > after);
    this.#unread = first === -1 ? [] : this.#unread.slice(first);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#batches.return?.().catch(() => undefined);
  }

  async #fetch(commits: number): Promise<void> {
    this.#isFetching = true;
    try {
      while (this.#unread.length < commits) {
        const next = await this.#batches.next();
        if (next.done) throw new LogUnavailable('the event log is closed');
        this.#unread = this.#unread.concat(next.value);
        this.skipTo(this.#after);
        if (this.#unread.length > 0) this.#wake?.();
      }
    } catch (error) {
      this.#failure = error as Error;
    }
    this.#isFetching = false;
    this.#wake?.();
  }
}
