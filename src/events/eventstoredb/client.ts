import type { Readable } from 'node:stream';
import {
  BACKWARDS,
  END,
  type EventStoreDBClient,
  FORWARDS,
  jsonEvent,
  NO_STREAM,
  START,
  streamNameFilter,
  StreamNotFoundError,
  WrongExpectedVersionError,
  type AllStreamResolvedEvent,
  type Direction,
  type ResolvedEvent,
} from '@eventstore/db-client';
import { exponentialBackoffMs } from '../../platform/backoff.ts';
import { settlesWithin, type Clock } from '../../platform/clock.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import { AppendOutcomeUnknown, LogUnavailable } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import { readChunks, readLast, eventsBufferedMax } from './chunks.ts';
import { toAppendError, toReadError } from './failures.ts';
import { openConnections } from './connections.ts';

/**
 * While the server skips events that do not match a subscription's filter, it reports its progress every 32 pages of 32 events.
 * EventStoreDB calls these reports checkpoints. They are unrelated to projection checkpoints.
 */
const checkpointPages = 32;

/** A subscription that is idle for this long is compared with the end of the log, and recreated if it is behind. */
export const idleMs = 10_000;

/**
 * The timeout for appends, reads and head lookups. The server's own write timeout is 2 s, and a leader election takes a few seconds more.
 */
export const responseTimeoutMs = 5_000;

/** Further appends are queued here rather than in the client, where it would be impossible to tell whether a timed-out one was ever sent. */
export const concurrentAppendsMax = 50;

const replicationPollMsMax = 100;

/** An event as EventStoreDB returns it. */
export interface EsdbEvent {
  readonly stream: string;
  /** Index in its stream, from 0, without gaps. */
  readonly revision: number;
  /** The byte offset in the server's log. Offsets increase, but are not consecutive. */
  readonly position: number;
  readonly data: unknown;
  readonly metadata: unknown;
}

export interface NewEsdbEvent {
  readonly id: string;
  readonly type: string;
  readonly data: object;
  readonly metadata: Readonly<Record<string, unknown>>;
}

/** `from` is the first event to read. It defaults to the start, or to the end when reading backwards. */
interface ReadOptions {
  readonly from?: number;
  readonly backwards?: boolean;
  readonly count?: number;
}

export interface EsdbClient {
  /**
   * Appends events atomically, and returns the revision and position of the last one.
   * @throws {WrongExpectedVersion} once reads show the conflicting events.
   * @throws {AppendOutcomeUnknown}
   * @throws {LogUnavailable}
   */
  append(
    stream: string,
    expectedRevision: number | 'no-stream',
    events: readonly NewEsdbEvent[],
  ): Promise<{ revision: number; position: number }>;
  /**
   * Reads a stream, where `from` is a revision. A stream that does not exist is empty.
   * @throws {LogUnavailable}
   */
  readStream(stream: string, options: ReadOptions): AsyncGenerator<EsdbEvent[]>;
  /**
   * Reads all streams on the server, including those of other applications. `from` is a position.
   * @throws {LogUnavailable}
   */
  readAll(options: ReadOptions): AsyncGenerator<EsdbEvent[]>;
  /**
   * Yields the existing and new events after a position, in streams with the given prefix. Returns normally if the server ends the
   * subscription.
   * `onIdle` may throw to end it.
   */
  subscribeToAll(after: number | undefined, prefix: string, signal: AbortSignal, onIdle: () => Promise<void>): AsyncGenerator<EsdbEvent[]>;
  /** @throws {LogUnavailable} */
  serverVersion(): Promise<string>;
  close(): Promise<void>;
}

/** The client returns Node streams, although its types do not say so. */
type CancelableStream = Readable & { cancel(): Promise<void> };

// All requests go to the leader, because a follower may lack acknowledged writes.
const toLeader = { requiresLeader: true };

// The client pipes events through a Transform. Buffer on its readable side, because events on the writable side cannot be consumed yet.
const buffered = { objectMode: true, readableHighWaterMark: eventsBufferedMax, writableHighWaterMark: 16 };

const failOnTimeout = () => Promise.reject(new LogUnavailable(`EventStoreDB did not respond within ${responseTimeoutMs} ms`));

/**
 * Wraps the vendor's client.
 * @throws {LogUnavailable} if the URL is invalid.
 */
export function openEsdbClient(url: string, clock: Clock): EsdbClient {
  const connections = openConnections(url, concurrentAppendsMax);

  async function* readEvents(source: unknown, signal: AbortSignal | undefined, ms: number, onIdle: () => Promise<void>) {
    const options = { clock, signal, idleMs: ms, onIdle };
    for await (const chunk of readChunks<ResolvedEvent | AllStreamResolvedEvent>(source as Readable, options))
      yield chunk.flatMap(({ event }) => (event === undefined ? [] : [toEsdbEvent(event)]));
  }

  async function* read(start: (client: EventStoreDBClient) => unknown): AsyncGenerator<EsdbEvent[]> {
    const { client, release } = connections.acquire();
    const source = start(client) as CancelableStream;
    try {
      yield* readEvents(source, undefined, responseTimeoutMs, failOnTimeout);
    } catch (error) {
      if (!(error instanceof StreamNotFoundError)) throw toReadError(error);
    } finally {
      // If the reader exits early, the call would otherwise keep running on the server.
      void source.cancel().catch(() => {});
      release();
    }
  }

  async function send(...[stream, after, events]: Parameters<EsdbClient['append']>): ReturnType<EsdbClient['append']> {
    const sent = connections.forAppends.appendToStream(
      stream,
      events.map(jsonEvent as (event: NewEsdbEvent) => ReturnType<typeof jsonEvent>),
      {
        expectedRevision: after === 'no-stream' ? NO_STREAM : BigInt(after),
        deadline: responseTimeoutMs,
        ...toLeader,
      },
    );
    try {
      if (!(await settlesWithin(responseTimeoutMs, sent, clock)))
        throw new AppendOutcomeUnknown(`EventStoreDB did not respond within ${responseTimeoutMs} ms`);
      const { position, nextExpectedRevision } = await sent;
      if (position === undefined) throw new AppendOutcomeUnknown('EventStoreDB did not return the position of the append');
      return { revision: Number(nextExpectedRevision), position: safePosition(position.commit) };
    } catch (error) {
      if (error instanceof WrongExpectedVersionError && typeof error.actualVersion === 'bigint')
        await waitUntilReadable(stream, Number(error.actualVersion));
      throw toAppendError(error, stream as StreamName);
    }
  }

  function readStream(stream: string, { from, backwards, count }: ReadOptions): AsyncGenerator<EsdbEvent[]> {
    const fromRevision = from !== undefined ? BigInt(from) : backwards ? END : START;
    return read((client) => client.readStream(stream, { fromRevision, ...toReadOptions(backwards, count) }, buffered));
  }

  /**
   * The server compares an expected version with events that are not replicated yet, which reads omit. A writer that reloaded its stream at
   * once would find it unchanged, and conflict again.
   * @throws {LogUnavailable}
   */
  async function waitUntilReadable(stream: string, revision: number): Promise<void> {
    const deadline = clock.monotonicMs() + responseTimeoutMs;
    for (let polls = 1; clock.monotonicMs() < deadline; polls++) {
      const last = await readLast(readStream(stream, { backwards: true, count: 1 }));
      if ((last?.revision ?? -1) >= revision) return;
      await clock.sleep(exponentialBackoffMs(polls, 1, replicationPollMsMax));
    }
    throw new LogUnavailable(`EventStoreDB has not replicated an earlier append to ${stream}: check that most of its nodes are running`);
  }

  const appendSlots = new Semaphore(concurrentAppendsMax);

  return {
    async append(stream, after, events) {
      const deadline = clock.monotonicMs() + responseTimeoutMs;
      return appendSlots.run(() => {
        if (clock.monotonicMs() < deadline) return send(stream, after, events);
        throw new LogUnavailable('EventStoreDB is too slow or not responding: the append was not sent');
      });
    },
    readStream,
    readAll({ from, backwards, count }) {
      const fromPosition = from !== undefined ? toEsdbPosition(from) : backwards ? END : START;
      return read((client) => client.readAll({ fromPosition, ...toReadOptions(backwards, count) }, buffered));
    },
    async *subscribeToAll(after, prefix, signal, onIdle) {
      // While the server skips other applications' events, checkpoints are the only sign that the subscription is alive. It is not safe to
      // resume from one, because a checkpoint can arrive before the events that precede it.
      let checkpoints = 0;
      let checkpointsBefore = 0;
      const checkpointReached = () => void (checkpoints += 1);
      const filter = streamNameFilter({ prefixes: [prefix], checkpointInterval: checkpointPages, checkpointReached });
      const fromPosition = after === undefined ? START : toEsdbPosition(after);
      const { client, release } = connections.acquire();
      const subscription = client.subscribeToAll({ fromPosition, filter, ...toLeader }, buffered);
      const onNoEvents = async () => {
        if (checkpoints === checkpointsBefore) await onIdle();
        checkpointsBefore = checkpoints;
      };
      try {
        yield* readEvents(subscription, signal, idleMs, onNoEvents);
      } catch (error) {
        throw toReadError(error);
      } finally {
        // If the reader exits early, the subscription would otherwise stay open on the server.
        void subscription.unsubscribe().catch(() => {});
        release();
      }
    },
    async serverVersion() {
      const version = connections.serverVersion().catch((error: unknown) => Promise.reject(toReadError(error)));
      return (await settlesWithin(responseTimeoutMs, version, clock)) ? version : failOnTimeout();
    },
    close: () => connections.close(),
  };
}

function toReadOptions(backwards = false, count?: number) {
  const direction: Direction = backwards ? BACKWARDS : FORWARDS;
  return { direction, ...(count !== undefined && { maxCount: count }), ...toLeader };
}

function toEsdbEvent(event: NonNullable<(ResolvedEvent | AllStreamResolvedEvent)['event']>): EsdbEvent {
  const { streamId, revision, position, data, metadata } = event;
  return { stream: streamId, revision: Number(revision), position: safePosition(position?.commit), data, metadata };
}

function toEsdbPosition(position: number): { commit: bigint; prepare: bigint } {
  return { commit: BigInt(position), prepare: BigInt(position) };
}

function safePosition(position: bigint | undefined): number {
  if (position === undefined) throw new LogUnavailable('EventStoreDB did not return the position of an event');
  // This would take a log of nine petabytes.
  if (position > BigInt(Number.MAX_SAFE_INTEGER)) throw new LogUnavailable(`position ${position} of EventStoreDB is too large`);
  return Number(position);
}
