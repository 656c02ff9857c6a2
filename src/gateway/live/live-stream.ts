import { setImmediate as nextTurn } from 'node:timers/promises';
import { apiError } from '../errors.ts';
import { limits } from '../../config/limits.ts';

// The ordered stream of events for one subscriber. It has three states:
//
// Idle: the queue is empty, and items go to the sink synchronously.
// Pumping: the client or the database is slow. Items are queued, and a loop delivers them one at a time.
// Ended: the subscriber unsubscribed, or was sent an error.
//
// A slow client may fall 1,000 items behind. If the database is the bottleneck, the limit is 10,000.

/** A subscription event, used as the root value of its GraphQL execution. All subscribers share the same object. */
export interface LiveItem {
  /** False until its fields have been loaded. */
  readonly loaded: boolean;
  /** True if it was deleted before delivery. */
  readonly isRemoved: boolean;
}

/** The destination of a stream, such as a WebSocket. */
export interface Sink<Item> {
  /** Called before the first item, with the token that resumes from the stream's start, or null if it cannot be resumed. */
  started?(resumeToken: string | null): void;
  /**
   * Backpressure: returns undefined if the receiver is writable, or else a promise that resolves when it may be. Checked before each item,
   * because only items still in our queue can be dropped.
   */
  whenWritable(): Promise<void> | undefined;
  /**
   * Delivers an item. If it returns a promise, the next item waits for it. An asynchronous delivery must check `isWanted` just before
   * writing.
   */
  deliver(item: Item, isWanted: () => boolean): Promise<void> | undefined;
  /** Called last, with the error if the stream failed. */
  ended(error?: Error): void;
}

/** Hooks that run at delivery time. `load` fetches the fields of items that were pushed without them. */
interface DeliveryHooks<Item> {
  load?(items: readonly Item[]): Promise<void>;
  /** Checked for every item just before delivery. */
  hides?(item: Item): boolean | undefined;
  /**
   * Returns the position or cursor that resumes after an item. A stream that has this hook must call `begin`. Subscribers share the result,
   * so it must depend only on the item.
   */
  resumeTokenOf?(item: Item): string;
}

export class LiveStream<Item extends LiveItem> implements AsyncIterable<Item> {
  #onEnd: () => void;
  readonly #hooks: DeliveryHooks<Item>;
  #sink: Sink<Item> | undefined;
  #queue: Item[] = [];
  /** The number of queued catch-up items. They have their own limit, so they do not count toward the queue limit. */
  #missedInQueue = 0;
  #pumping = false;
  /** True while the queue is blocked by the client rather than the database. */
  #isBackpressured = false;
  /** The item that has been dequeued but not yet delivered. Cleared if it is dropped. */
  #next: Item | undefined;
  #ended = false;
  #onDrained: (() => void) | undefined;
  /** Undefined until a resumable stream has begun. */
  #startToken: string | null | undefined;
  /** Saved for a sink that attaches after the stream has failed. */
  #failure: Error | undefined;

  /** `onEnd` is called once, however the stream ends. */
  constructor({ onEnd, ...hooks }: { onEnd: () => void } & DeliveryHooks<Item>) {
    this.#onEnd = onEnd;
    this.#hooks = hooks;
    if (hooks.resumeTokenOf === undefined) this.#startToken = null;
  }

  get resumeTokenOf(): DeliveryHooks<Item>['resumeTokenOf'] {
    return this.#hooks.resumeTokenOf;
  }

  get ended(): boolean {
    return this.#ended;
  }

  /** Everything that has not been delivered yet. */
  *waiting(): Iterable<Item> {
    if (this.#next !== undefined) yield this.#next;
    yield* this.#queue;
  }

  /** Removes matching items that have not been delivered yet. */
  drop(isUnwanted: (item: Item) => boolean): void {
    if (this.#next !== undefined && isUnwanted(this.#next)) this.#next = undefined;
    if (this.#queue.length === 0) return;
    const stays = (item: Item) => !isUnwanted(item);
    this.#missedInQueue = this.#queue.slice(0, this.#missedInQueue).filter(stays).length;
    this.#queue = this.#queue.filter(stays);
  }

  attach(sink: Sink<Item>): void {
    this.#sink = sink;
    if (this.#ended) return sink.ended(this.#failure);
    if (this.#startToken !== undefined) sink.started?.(this.#startToken);
    this.#startPump();
  }

  /** Called at most once, before the first push. `resumeToken` resumes from before the missed items. */
  begin(missed: readonly Item[], resumeToken?: string): void {
    if (resumeToken !== undefined && !this.#ended) {
      this.#startToken = resumeToken;
      this.#sink?.started?.(resumeToken);
    }
    this.#queue = [...missed];
    this.#missedInQueue = missed.length;
    this.#startPump();
  }

  push(item: Item): void {
    if (this.#ended) return;
    const isIdle = this.#sink !== undefined && !this.#pumping;
    if (isIdle && item.loaded && this.#sink!.whenWritable() === undefined) return this.#deliverNow(this.#sink!, item);
    const max = this.#isBackpressured ? limits.subscriberBufferEntriesMax : limits.subscriberExecutionsWaitingMax;
    if (this.#queue.length - this.#missedInQueue >= max) return this.fail(apiError('CONSUMER_TOO_SLOW'));
    this.#queue.push(item);
    this.#startPump();
  }

  /** For a source that can wait for the subscriber. Resolves once the items have been delivered, or the stream has ended. */
  async pushAndDrain(items: readonly Item[]): Promise<void> {
    if (this.#ended || items.length === 0) return;
    await new Promise<void>((resolve) => {
      this.#onDrained = resolve;
      this.#queue.push(...items);
      this.#startPump();
    });
  }

  /** Calls `cleanUp` once the stream has ended, which it may have already. */
  afterEnd(cleanUp: () => void): void {
    if (this.#ended) return cleanUp();
    const earlier = this.#onEnd;
    this.#onEnd = () => {
      earlier();
      cleanUp();
    };
  }

  end(): void {
    this.#finish();
  }

  fail(error: Error): void {
    this.#finish(error);
  }

  /** graphql-js requires a subscription source to be an async iterable. Consumers attach a sink instead of iterating. */
  [Symbol.asyncIterator](): never {
    throw new Error('a LiveStream cannot be iterated; attach a sink instead');
  }

  #finish(error?: Error): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#failure = error;
    this.#queue = [];
    this.#onEnd();
    this.#onDrained?.();
    this.#sink?.ended(error);
  }

  /** An error ends only this subscriber's stream. */
  #deliverNow(sink: Sink<Item>, item: Item): void {
    if (item.isRemoved || this.#hooks.hides?.(item)) return;
    try {
      this.#next = item;
      const delivering = sink.deliver(item, this.#isNextWanted);
      if (delivering === undefined) this.#next = undefined;
      else void this.#pump(delivering);
    } catch (error) {
      this.fail(asError(error));
    }
  }

  #startPump(): void {
    if (this.#sink !== undefined && !this.#pumping && !this.#ended && this.#queue.length > 0) void this.#pump();
  }

  async #pump(first?: Promise<void>): Promise<void> {
    this.#pumping = true;
    try {
      await first;
      for (let delivered = 1; this.#queue.length > 0; delivered += 1) {
        await this.#waitUntilWritable();
        const item = this.#takeNext();
        if (item === undefined) break;
        if (!item.loaded) await this.#loadQueue();
        if (this.#isNextWanted() && !this.#hooks.hides?.(item)) await this.#sink?.deliver(item, this.#isNextWanted);
        this.#next = undefined;
        // Yield to the event loop, so that a long queue does not starve other clients.
        if (delivered % 32 === 0) await nextTurn();
      }
    } catch (error) {
      this.fail(asError(error));
    } finally {
      this.#next = undefined;
      this.#pumping = false;
      this.#onDrained?.();
    }
  }

  #takeNext(): Item | undefined {
    if (this.#missedInQueue > 0) this.#missedInQueue -= 1;
    return (this.#next = this.#queue.shift());
  }

  /** Loads all undelivered items in one batch. */
  async #loadQueue(): Promise<void> {
    await this.#hooks.load?.([...this.waiting()].filter(({ loaded }) => !loaded));
  }

  readonly #isNextWanted = (): boolean => !this.#ended && this.#next !== undefined && !this.#next.isRemoved;

  async #waitUntilWritable(): Promise<void> {
    for (let writable = this.#sink?.whenWritable(); writable !== undefined && !this.#ended; writable = this.#sink?.whenWritable()) {
      this.#isBackpressured = true;
      await writable;
      this.#isBackpressured = false;
    }
  }
}

function asError(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new Error(String(thrown));
}
