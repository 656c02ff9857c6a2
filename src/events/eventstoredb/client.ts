import type { Readable } from 'node:stream';
import {
  BACKWARDS,
  END,
  EventStoreDBClient,
  FORWARDS,
  jsonEvent,
  NO_STREAM,
  START,
  streamNameFilter,
  StreamNotFoundError,
  type AllStreamResolvedEvent,
  type Direction,
  type ResolvedEvent,
} from '@eventstore/db-client';
import { settlesWithin, type Clock } from '../../platform/clock.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import { AppendOutcomeUnknown, LogUnavailable } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import { readChunks, eventsBufferedMax } from './chunks.ts';
import { toAppendError, toReadError } from './failures.ts';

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

/** Keepalive settings for in-flight calls. Together they detect an unresponsive server within five seconds. */
const pingIntervalMs = 2_000;
const pingTimeoutMs = 3_000;

/** The timeout for asking one node who the leader is. The client often starts with the node that has just failed. */
const gossipTimeoutSeconds = 2;

/**
 * The server allows 100 concurrent calls per connection, including reads and subscriptions. Further appends are queued here rather than in
 * the client, where it would be impossible to tell whether a timed-out append was ever sent.
 */
export const concurrentAppendsMax = 50;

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
   * @throws {WrongExpectedVersion}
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
  close(): Promise<void>;
}

/** Private members of the vendor's client. Each use has a test that fails if a new version changes them. */
interface Internals {
  supports: () => Promise<boolean>;
  getChannel(): Promise<{ close(): void }>;
}

/** The client returns Node streams, although its types do not say so. */
type CancelableStream = Readable & { cancel(): Promise<void> };

// All requests go to the leader, because a follower may lack acknowledged writes.
const toLeader = { requiresLeader: true };

// The client pipes events through a Transform. Buffer on its readable side, because events on the writable side cannot be consumed yet.
const buffered = { objectMode: true, readableHighWaterMark: eventsBufferedMax, writableHighWaterMark: 16 };

/**
 * Wraps the vendor's client, which only this file and failures.ts import.
 * @throws {LogUnavailable} if the URL is invalid.
 */
export function openEsdbClient(url: string, clock: Clock): EsdbClient {
  const client = connect(url);
  const internals = client as unknown as Internals;
  // Disable BatchAppend, which the client would use for all appends if the server supports it. That call has no deadline, fails when any
  // other client in the process loses its connection, and crashes the process with a TypeError if a response arrives afterwards. Individual
  // append calls have none of these problems.
  internals.supports = async () => false;

  async function* readEvents(source: unknown, signal: AbortSignal | undefined, ms: number, onIdle: () => Promise<void>) {
    const options = { clock, signal, idleMs: ms, onIdle };
    for await (const chunk of readChunks<ResolvedEvent | AllStreamResolvedEvent>(source as Readable, options))
      yield chunk.flatMap(({ event }) => (event === undefined ? [] : [toEsdbEvent(event)]));
  }

  async function* read(source: CancelableStream): AsyncGenerator<EsdbEvent[]> {
    const failOnTimeout = () => Promise.reject(new LogUnavailable(`EventStoreDB did not respond within ${responseTimeoutMs} ms`));
    try {
      yield* readEvents(source, undefined, responseTimeoutMs, failOnTimeout);
    } catch (error) {
      if (!(error instanceof StreamNotFoundError)) throw toReadError(error);
    } finally {
      // If the reader exits early, the call would otherwise keep running on the server.
      void source.cancel().catch(() => {});
    }
  }

  async function send(...[stream, after, events]: Parameters<EsdbClient['append']>): ReturnType<EsdbClient['append']> {
    const sent = client.appendToStream(stream, events.map(jsonEvent as (event: NewEsdbEvent) => ReturnType<typeof jsonEvent>), {
      expectedRevision: after === 'no-stream' ? NO_STREAM : BigInt(after),
      deadline: responseTimeoutMs,
      ...toLeader,
    });
    try {
      if (!(await settlesWithin(responseTimeoutMs, sent, clock)))
        throw new AppendOutcomeUnknown(`EventStoreDB did not respond within ${responseTimeoutMs} ms`);
      const { position, nextExpectedRevision } = await sent;
      if (position === undefined) throw new AppendOutcomeUnknown('EventStoreDB did not return the position of the append');
      return { revision: Number(nextExpectedRevision), position: safePosition(position.commit) };
    } catch (error) {
      throw toAppendError(error, stream as StreamName);
    }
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
    readStream(stream, { from, backwards, count }) {
      const fromRevision = from !== undefined ? BigInt(from) : backwards ? END : START;
      return read(client.readStream(stream, { fromRevision, ...toReadOptions(backwards, count) }, buffered) as unknown as CancelableStream);
    },
    readAll({ from, backwards, count }) {
      const fromPosition = from !== undefined ? toEsdbPosition(from) : backwards ? END : START;
      return read(client.readAll({ fromPosition, ...toReadOptions(backwards, count) }, buffered) as unknown as CancelableStream);
    },
    async *subscribeToAll(after, prefix, signal, onIdle) {
      // While the server skips other applications' events, checkpoints are the only sign that the subscription is alive. It is not safe to
      // resume from one, because a checkpoint can arrive before the events that precede it.
      let checkpoints = 0;
      let checkpointsBefore = 0;
      const checkpointReached = () => void (checkpoints += 1);
      const filter = streamNameFilter({ prefixes: [prefix], checkpointInterval: checkpointPages, checkpointReached });
      const fromPosition = after === undefined ? START : toEsdbPosition(after);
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
      }
    },
    async close() {
      await client.dispose();
      // `dispose` ends the calls but leaves the connection open. Do not await this: the client may be in a slow leader discovery.
      void internals.getChannel().then(
        (channel) => channel.close(),
        () => {},
      );
    },
  };
}

function connect(url: string): EventStoreDBClient {
  // This setting can make a rejected append look successful.
  if (/throwonappendfailure/i.test(url.replaceAll(/[_-]/g, ''))) {
    throw new LogUnavailable('the EventStoreDB URL must not set throwOnAppendFailure: remove that parameter');
  }
  // Suppress the client's console warning about keepalive intervals below ten seconds.
  const { warn } = console;
  console.warn = () => {};
  try {
    return EventStoreDBClient.connectionString(withTimeouts(url));
  } catch {
    // The client's error message quotes the URL, which may contain a password.
    throw new LogUnavailable(
      'the EventStoreDB URL is invalid: use esdb://user:password@host:2113, and add ?tls=false for a server without TLS',
    );
  } finally {
    console.warn = warn;
  }
}

/** Adds shorter timeouts to the URL, unless it already sets them. */
function withTimeouts(url: string): string {
  const settings = {
    keepAliveInterval: pingIntervalMs,
    keepAliveTimeout: pingTimeoutMs,
    gossipTimeout: gossipTimeoutSeconds,
  };
  const missing = Object.entries(settings).filter(([name]) => !url.toLowerCase().includes(name.toLowerCase()));
  const query = missing.map(([name, value]) => `${name}=${value}`).join('&');
  return query === '' ? url : `${url.trim().replace(/\/+$/, '')}${url.includes('?') ? '&' : '?'}${query}`;
}

function toReadOptions(backwards = false, count?: number) {
  const direction: Direction = backwards ? BACKWARDS : FORWARDS;
  return { direction, ...(count !== undefined && { maxCount: count }), ...toLeader };
}

function toEsdbEvent(event: NonNullable<(ResolvedEvent | AllStreamResolvedEvent)['event']>): EsdbEvent {
  const { streamId, revision, position, data, metadata } = event;
  return { stream: streamId, revision: Number(revision), position: safePosition(position?.commit ?? unknownPosition), data, metadata };
}

function toEsdbPosition(position: number): { commit: bigint; prepare: bigint } {
  return { commit: BigInt(position), prepare: BigInt(position) };
}

/** What servers before 22.6 return instead of a position when a stream is read. */
const unknownPosition = 2n ** 64n - 1n;

function safePosition(position: bigint): number {
  if (position === unknownPosition)
    throw new LogUnavailable('this EventStoreDB does not return positions when reading a stream: use version 22.6 or later');
  // This would take a log of nine petabytes.
  if (position > BigInt(Number.MAX_SAFE_INTEGER)) throw new LogUnavailable(`position ${position} of EventStoreDB is too large`);
  return Number(position);
}
