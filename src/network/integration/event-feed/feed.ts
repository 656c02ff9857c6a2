import { setImmediate as nextTurn } from 'node:timers/promises';
import { limits } from '../../../config/limits.ts';
import { LogUnavailable, type EventLog } from '../../../events/event-log.ts';
import { userStreamOf, type StreamName, type UserId } from '../../../events/ids.ts';
import type { Clock } from '../../../platform/clock.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import { hint } from '../../../text/spelling-hint.ts';
import type { PublicEvent } from '../../model/declarations/public-event.ts';
import { Cursors, commitNumberOf } from './cursor.ts';
import { FeedError } from './feed-error.ts';
import { hideForgottenHandles } from './forgotten-handles.ts';
import { LogReaders } from './log-readers.ts';
import { isPostOf, type LookupPorts } from './lookups.ts';
import { Owners } from './owners.ts';
import { PageBuilder, type PagePorts } from './page-builder.ts';
import type { EncodedPage } from './page.ts';
import { readStreamAfter } from './user-commits.ts';
import type { EventType } from '../../../events/event-types.ts';

/** Each scan takes one batch per event loop turn, so this bounds how long consumers of history can delay other requests. */
const concurrentScans = 2;

export interface FeedPorts extends LookupPorts {
  readonly clock: Clock;
}

export interface FeedQuery {
  /** A cursor, or `now`. By default, the page starts at the beginning of the log. */
  readonly after?: string | undefined;
  readonly types?: readonly string[] | undefined;
  readonly userId?: UserId | undefined;
  readonly limit?: number | undefined;
  readonly bytesMax?: number | undefined;
  /** How long to wait at the end of the log for a matching event. */
  readonly waitMs?: number | undefined;
  /** Ends the page early. It is still valid. */
  readonly signal: AbortSignal;
}

/** Reads pages of public events from the log. It stores nothing about consumers, and does no work without them. */
export class EventFeed {
  readonly #log: EventLog;
  readonly #clock: Clock;
  readonly #declarations: readonly PublicEvent[];
  readonly #ports: PagePorts;
  readonly #readers: LogReaders;
  readonly #scans = new Semaphore(concurrentScans);
  #consumers = 0;

  constructor(ports: FeedPorts, declarations: readonly PublicEvent[]) {
    this.#log = ports.log;
    this.#clock = ports.clock;
    this.#declarations = declarations;
    this.#readers = new LogReaders(ports);
    this.#ports = {
      logId: ports.log.id,
      cursors: new Cursors(ports.log),
      isPostOf: (authorId, id) => isPostOf(ports, authorId, id),
      hideForgottenHandles: (commits) => hideForgottenHandles(ports, commits),
      owners: new Owners(ports),
    };
  }

  /**
   * @throws {FeedError}
   * @throws {LogUnavailable}
   */
  async read(query: FeedQuery): Promise<EncodedPage> {
    const { types, userId, limit = limits.feedPageSizeMax, bytesMax = limits.feedPageBytesMax, waitMs = 0, signal } = query;
    const { cursors } = this.#ports;
    const deadline = this.#clock.monotonicMs() + waitMs;
    this.checkTypes(types);
    const declarations = new Map<EventType, PublicEvent[]>();
    for (const each of this.#declarations)
      if (types?.includes(each.type) ?? true) declarations.set(each.from, [...(declarations.get(each.from) ?? []), each]);
    const stream = userId && userStreamOf(userId);
    const after = await cursors.resolve(query.after);
    if (stream && after.commit?.stream !== stream && (await this.#log.head(stream)) === 'no-stream')
      throw new FeedError('BAD_USER_INPUT', 'No user has this id. If it is an external id, look up the user with userByExternalId first.');
    const page = new PageBuilder(this.#ports, { declarations, stream, limit, bytesMax }, after);
    if (after.commit) await page.add([after.commit]);
    const end = (await this.#log.tail())?.position.commit ?? 0;
    if (!page.isFull && commitNumberOf(page.reached) < end)
      await this.#scans.run(() => (stream ? this.#scanStream(page, stream, end, signal) : this.#scanLog(page, end, signal)));
    const remainingMs = (): number => deadline - this.#clock.monotonicMs();
    while (page.writer.events.length === 0 && !page.isFull && remainingMs() > 0 && !signal.aborted)
      await this.#addBatch(page, remainingMs(), signal);
    return page.writer.finish(cursors.format(page.reached), page.isFull || commitNumberOf(page.reached) < end);
  }

  /** @throws {FeedError} if a type does not exist, because a consumer would wait for it forever. */
  checkTypes(types: readonly string[] | undefined): void {
    if (types?.length === 0) throw new FeedError('BAD_USER_INPUT', 'The list of types is empty. Omit it to receive all types.');
    const known: string[] = [...new Set(this.#declarations.map(({ type }) => type))];
    const unknown = types?.find((type) => !known.includes(type))?.slice(0, 50);
    if (unknown === undefined) return;
    const advice = hint(unknown, known) || `. The types are ${known.toSorted().join(', ')}.`;
    throw new FeedError('BAD_USER_INPUT', `Unknown event type ${JSON.stringify(unknown)}${advice}`);
  }

  /** Counts a remote consumer until the signal aborts. Returns false if there are too many. */
  admitUntil(signal: AbortSignal): boolean {
    if (this.#consumers >= limits.feedConsumersMax) return false;
    if (signal.aborted) return true;
    this.#consumers += 1;
    signal.addEventListener('abort', () => (this.#consumers -= 1), { once: true });
    return true;
  }

  /** Ends the idle log subscriptions. Reads in progress end with their own signals. */
  async close(): Promise<void> {
    await this.#readers.close();
    this.#ports.owners.clear();
  }

  async #scanLog(page: PageBuilder, end: number, signal: AbortSignal): Promise<void> {
    while (!page.isFull && commitNumberOf(page.reached) < end && !signal.aborted) {
      const hasRead = await this.#addBatch(page, limits.feedReadTimeoutMs, signal);
      if (!hasRead && !signal.aborted) throw new LogUnavailable('the event log is not delivering commits');
      await nextTurn();
    }
  }

  async #scanStream(page: PageBuilder, stream: StreamName, end: number, signal: AbortSignal): Promise<void> {
    const { commit } = page.reached;
    const version = commit?.stream === stream ? commit.firstVersion : undefined;
    for await (const batch of readStreamAfter(this.#log, stream, commitNumberOf(page.reached), version)) {
      await page.add(batch);
      await nextTurn();
      if (page.isFull || signal.aborted) return;
    }
    // The end was read before the stream, so the stream has no other commit up to it.
    if (commitNumberOf(page.reached) < end) page.reached = await this.#ports.cursors.endOf(end);
  }

  /** Returns false if no commit arrived in time. */
  async #addBatch(page: PageBuilder, timeoutMs: number, signal: AbortSignal): Promise<boolean> {
    const reader = this.#readers.acquire(commitNumberOf(page.reached));
    try {
      const batch = await reader.peek(timeoutMs, signal);
      await page.add(batch);
      reader.skipTo(commitNumberOf(page.reached));
      if (page.isFull && this.#scans.size === 1) reader.readAhead(page.writer.events.length);
      return batch.length > 0;
    } finally {
      this.#readers.release(reader);
    }
  }
}
