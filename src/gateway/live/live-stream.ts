import { setImmediate as nextTurn } from 'node:timers/promises';
import { apiError } from '../errors.ts';
import { limits } from '../../config/limits.ts';

// What one subscriber is pushed, in order. A stream is in one of three states:
//
// Idle: nothing waits. An item goes straight to the sink, without a promise.
// Pumping: the client or the database needs time. Items wait in line, and a loop hands them over one by one.
// Ended: by the subscriber, or by an error that the subscriber is told.
//
// A slow client may fall 1,000 items behind. If our own database is slow, 10,000: that is not the client's fault.

/** What subscribers are pushed, and the root value of the execution that makes the message. All subscribers get the same object. */
export interface Pushed {
  /** False while its fields have not been read. */
  readonly loaded: boolean;
  /** True for what was deleted before it could be delivered. */
  readonly gone: boolean;
}

/** Where the items of a stream go, such as a WebSocket. */
export interface Sink<Item> {
  /** Undefined when the receiver has room; otherwise resolves when it may have. Asked before each item, since only what waits here can be taken back. */
  room(): Promise<void> | undefined;
  /**
   * Hands an item over. A promise when that takes longer: nothing else is delivered before it has resolved. `isWanted` tells whether the subscriber should
   * still have it by then.
   */
  deliver(item: Item, isWanted: () => boolean): Promise<void> | undefined;
  /** The last call. `error`: what ended the stream, if anything went wrong. */
  ended(error?: Error): void;
}

/** For items whose fields had not been read when they were pushed. */
interface Late<Item> {
  load?(items: readonly Item[]): Promise<void>;
  /** Asked of every item, right before it is delivered. */
  hides?(item: Item): boolean | undefined;
}

export class LiveStream<Item extends Pushed> implements AsyncIterable<Item> {
  readonly #onEnd: () => void;
  readonly #late: Late<Item>;
  #sink: Sink<Item> | undefined;
  #line: Item[] = [];
  /** Items in line that the subscriber had missed. They do not count against the bound, since their number has one of its own. */
  #missedInLine = 0;
  #pumping = false;
  /** The line waits for the client, not for the database. */
  #clientIsFull = false;
  /** Taken out of the line, and not handed over yet; undefined also when it shows no more. */
  #next: Item | undefined;
  #ended = false;
  /** What ended it, for a sink that is attached later. */
  #failure: Error | undefined;

  /** `onEnd` is called once, however the stream ends. */
  constructor({ onEnd, ...late }: { onEnd: () => void } & Late<Item>) {
    this.#onEnd = onEnd;
    this.#late = late;
  }

  get ended(): boolean {
    return this.#ended;
  }

  /** Everything that has not been delivered yet. */
  *waiting(): Iterable<Item> {
    if (this.#next !== undefined) yield this.#next;
    yield* this.#line;
  }

  /** Takes out what waits and should not come any more. */
  drop(isUnwanted: (item: Item) => boolean): void {
    if (this.#next !== undefined && isUnwanted(this.#next)) this.#next = undefined;
    if (this.#line.length === 0) return;
    const stays = (item: Item) => !isUnwanted(item);
    this.#missedInLine = this.#line.slice(0, this.#missedInLine).filter(stays).length;
    this.#line = this.#line.filter(stays);
  }

  attach(sink: Sink<Item>): void {
    this.#sink = sink;
    if (this.#ended) sink.ended(this.#failure);
    else this.#startPump();
  }

  /** Called at most once, before the first push. */
  begin(missed: readonly Item[]): void {
    this.#line = [...missed];
    this.#missedInLine = missed.length;
    this.#startPump();
  }

  push(item: Item): void {
    if (this.#ended) return;
    const isIdle = this.#sink !== undefined && !this.#pumping;
    if (isIdle && item.loaded && this.#sink!.room() === undefined) return this.#deliverAtOnce(this.#sink!, item);
    const max = this.#clientIsFull ? limits.subscriberBufferEntriesMax : limits.subscriberExecutionsWaitingMax;
    if (this.#line.length - this.#missedInLine >= max) return this.fail(apiError('CONSUMER_TOO_SLOW'));
    this.#line.push(item);
    this.#startPump();
  }

  end(): void {
    this.#finish();
  }

  fail(error: Error): void {
    this.#finish(error);
  }

  /** GraphQL accepts nothing else as the source of a subscription. Nobody iterates: a sink is attached. */
  [Symbol.asyncIterator](): never {
    throw new Error('attach a sink');
  }

  #finish(error?: Error): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#failure = error;
    this.#line = [];
    this.#onEnd();
    this.#sink?.ended(error);
  }

  /** An error of one subscriber ends its own stream alone. */
  #deliverAtOnce(sink: Sink<Item>, item: Item): void {
    if (item.gone || this.#late.hides?.(item)) return;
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
    if (this.#sink !== undefined && !this.#pumping && !this.#ended && this.#line.length > 0) void this.#pump();
  }

  async #pump(first?: Promise<void>): Promise<void> {
    this.#pumping = true;
    try {
      await first;
      for (let delivered = 1; this.#line.length > 0; delivered += 1) {
        await this.#waitForRoom();
        const item = this.#takeNext();
        if (item === undefined) break;
        if (!item.loaded) await this.#loadLine();
        if (this.#isNextWanted() && !this.#late.hides?.(item)) await this.#sink?.deliver(item, this.#isNextWanted);
        this.#next = undefined;
        // A thousand executions in a row would keep all others waiting.
        if (delivered % 32 === 0) await nextTurn();
      }
    } catch (error) {
      this.fail(asError(error));
    } finally {
      this.#next = undefined;
      this.#pumping = false;
    }
  }

  #takeNext(): Item | undefined {
    if (this.#missedInLine > 0) this.#missedInLine -= 1;
    return (this.#next = this.#line.shift());
  }

  /** Reads the fields of this item, and of all behind it that have none, in one go. */
  async #loadLine(): Promise<void> {
    await this.#late.load?.([...this.waiting()].filter(({ loaded }) => !loaded));
  }

  readonly #isNextWanted = (): boolean => !this.#ended && this.#next !== undefined && !this.#next.gone;

  async #waitForRoom(): Promise<void> {
    for (let room = this.#sink?.room(); room !== undefined && !this.#ended; room = this.#sink?.room()) {
      this.#clientIsFull = true;
      await room;
      this.#clientIsFull = false;
    }
  }
}

function asError(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new Error(String(thrown));
}
