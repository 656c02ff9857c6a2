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
} from '@eventstore/db-client';
import type { AllStreamResolvedEvent, Direction, ResolvedEvent } from '@eventstore/db-client';
import { endsWithin } from '../../platform/clock.ts';
import type { Clock } from '../../platform/clock.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import { AppendOutcomeUnknown, LogUnavailable } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import { chunksOf, eventsBufferedMax } from './chunks.ts';
import { appendFailure, readFailure } from './failures.ts';

/** Events of others that the server passes over before it says how far it is: in pages of 32. */
const checkpointPages = 32;

/** A subscription without any sign of life for this long is compared with the end of the log, and made again if it is behind. */
export const silenceMs = 10_000;

/** Time for an append, a read or a look at the end of a stream. The server's own limit for a write is 2 s, and to elect a leader takes some more. */
export const answerTimeoutMs = 5_000;

/** While calls are under way, the server is asked this often whether it lives, and given this long to answer. So a silent one is noticed in five seconds. */
const pingIntervalMs = 2_000;
const pingTimeoutMs = 3_000;

/** How long a node may take to say who leads. The client often asks first the one that has just vanished. */
const gossipTimeoutSeconds = 2;

/**
 * Appends that are sent at the same time. The others wait here: the server takes 100 calls at once on a connection, reads and subscriptions among them. Beyond
 * that, nobody could tell whether an append that got no answer was ever sent.
 */
export const appendsAtOnceMax = 50;

/** An event as EventStoreDB returns it. */
export interface EsdbEvent {
  readonly stream: string;
  /** Index in its stream, from 0, without gaps. */
  readonly revision: number;
  /** Byte offset in the log of the server. Offsets rise, with gaps. */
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

/** `from`: the first event that is read; without it, the first or last there is. */
interface ReadOptions {
  readonly from?: number;
  readonly backwards?: boolean;
  readonly count?: number;
}

export interface EsdbClient {
  /** Appends all events or none. `position`: of the last one. @throws {WrongExpectedVersion} @throws {AppendOutcomeUnknown} @throws {LogUnavailable} */
  append(stream: string, after: number | 'no-stream', events: readonly NewEsdbEvent[]): Promise<{ revision: number; position: number }>;
  /** Reads a stream. One that does not exist is empty. `from`: a revision. @throws {LogUnavailable} */
  readStream(stream: string, options: ReadOptions): AsyncGenerator<EsdbEvent[]>;
  /** Reads all streams of the server, also those of others. `from`: a position. @throws {LogUnavailable} */
  readAll(options: ReadOptions): AsyncGenerator<EsdbEvent[]>;
  /**
   * Every event after the position in streams with this prefix, then new ones as they come. Ends without an error when the server ends it.
   * `onSilence` may throw to give up.
   */
  follow(after: number | undefined, prefix: string, signal: AbortSignal, onSilence: () => Promise<void>): AsyncGenerator<EsdbEvent[]>;
  close(): Promise<void>;
}

/** Private parts of the vendor's client. A test of each use notices when a new version changes them. */
interface Internals {
  supports: () => Promise<boolean>;
  getChannel(): Promise<{ close(): void }>;
}

/** The client's streams are streams of Node, though their types do not say so. */
type Reading = Readable & { cancel(): Promise<void> };

// Everything asks the leader: a follower may not have what was acknowledged.
const toLeader = { requiresLeader: true };

// The client reads into a transform, so events that wait before it could not be taken yet.
const buffered = { objectMode: true, readableHighWaterMark: eventsBufferedMax, writableHighWaterMark: 16 };

/** Only this file and failures.ts know the vendor's package. @throws {LogUnavailable} for a URL that is none. */
export function openEsdbClient(url: string, clock: Clock): EsdbClient {
  const client = connect(url);
  const internals = client as unknown as Internals;
  // The client would send appends through one BatchAppend call where the server offers it. That call has no deadline. It fails when the connection of any
  // other client of the process breaks, and ends the process with a TypeError when an answer comes after that. One call for each append does none of this.
  internals.supports = async () => false;

  async function* eventsOf(source: unknown, signal: AbortSignal | undefined, ms: number, onSilence: () => Promise<void>) {
    const options = { clock, signal, silenceMs: ms, onSilence };
    for await (const chunk of chunksOf<ResolvedEvent | AllStreamResolvedEvent>(source as Readable, options))
      yield chunk.flatMap(({ event }) => (event === undefined ? [] : [eventOf(event)]));
  }

  async function* read(source: Reading): AsyncGenerator<EsdbEvent[]> {
    const giveUp = () => Promise.reject(new LogUnavailable(`EventStoreDB did not answer within ${answerTimeoutMs} ms`));
    try {
      yield* eventsOf(source, undefined, answerTimeoutMs, giveUp);
    } catch (error) {
      if (!(error instanceof StreamNotFoundError)) throw readFailure(error);
    } finally {
      // When the reader leaves the loop, the call would go on at the server.
      void source.cancel().catch(() => {});
    }
  }

  async function send(...[stream, after, events]: Parameters<EsdbClient['append']>): ReturnType<EsdbClient['append']> {
    const sent = client.appendToStream(stream, events.map(jsonEvent as (event: NewEsdbEvent) => ReturnType<typeof jsonEvent>), {
      expectedRevision: after === 'no-stream' ? NO_STREAM : BigInt(after),
      deadline: answerTimeoutMs,
      ...toLeader,
    });
    try {
      if (!(await endsWithin(answerTimeoutMs, sent, clock)))
        throw new AppendOutcomeUnknown(`EventStoreDB did not answer within ${answerTimeoutMs} ms`);
      const { position, nextExpectedRevision } = await sent;
      if (position === undefined) throw new AppendOutcomeUnknown('EventStoreDB did not say where it wrote');
      return { revision: Number(nextExpectedRevision), position: safePosition(position.commit) };
    } catch (error) {
      throw appendFailure(error, stream as StreamName);
    }
  }

  const turns = new Semaphore(appendsAtOnceMax);

  return {
    async append(stream, after, events) {
      const giveUpAt = clock.monotonicMs() + answerTimeoutMs;
      return turns.run(() => {
        if (clock.monotonicMs() < giveUpAt) return send(stream, after, events);
        throw new LogUnavailable('EventStoreDB is too slow or does not answer: the append was not sent');
      });
    },
    readStream(stream, { from, backwards, count }) {
      const fromRevision = from !== undefined ? BigInt(from) : backwards ? END : START;
      return read(client.readStream(stream, { fromRevision, ...rangeOf(backwards, count) }, buffered) as unknown as Reading);
    },
    readAll({ from, backwards, count }) {
      const fromPosition = from !== undefined ? positionAt(from) : backwards ? END : START;
      return read(client.readAll({ fromPosition, ...rangeOf(backwards, count) }, buffered) as unknown as Reading);
    },
    async *follow(after, prefix, signal, onSilence) {
      // While the server searches through the events of others, checkpoints are the only sign of life. They are no place to resume from: one may come before
      // the events that it stands behind.
      let signs = 0;
      let signsBefore = 0;
      const checkpointReached = () => void (signs += 1);
      const filter = streamNameFilter({ prefixes: [prefix], checkpointInterval: checkpointPages, checkpointReached });
      const fromPosition = after === undefined ? START : positionAt(after);
      const subscription = client.subscribeToAll({ fromPosition, filter, ...toLeader }, buffered);
      const onNoEvents = async () => {
        if (signs === signsBefore) await onSilence();
        signsBefore = signs;
      };
      try {
        yield* eventsOf(subscription, signal, silenceMs, onNoEvents);
      } catch (error) {
        throw readFailure(error);
      } finally {
        // When the reader leaves the loop, the subscription would stay open at the server.
        void subscription.unsubscribe().catch(() => {});
      }
    },
    async close() {
      await client.dispose();
      // `dispose` ends the calls and keeps the connection. Not awaited: the client may be looking for a leader, which can take long.
      void internals.getChannel().then(
        (channel) => channel.close(),
        () => {},
      );
    },
  };
}

function connect(url: string): EventStoreDBClient {
  // With this setting a refused append would look like a success.
  if (/throwonappendfailure/i.test(url.replaceAll(/[_-]/g, ''))) {
    throw new LogUnavailable('the URL of EventStoreDB sets throwOnAppendFailure: leave it out');
  }
  // The client would warn on the terminal about pings that are more frequent than every ten seconds.
  const { warn } = console;
  console.warn = () => {};
  try {
    return EventStoreDBClient.connectionString(withTimeouts(url));
  } catch {
    // The client's own message quotes the URL, which may hold a password.
    throw new LogUnavailable(
      'the URL of EventStoreDB is none: write esdb://user:password@host:2113, with ?tls=false for a server without TLS',
    );
  } finally {
    console.warn = warn;
  }
}

/** The URL with shorter times, where it does not set its own. */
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

function rangeOf(backwards = false, count?: number) {
  const direction: Direction = backwards ? BACKWARDS : FORWARDS;
  return { direction, ...(count !== undefined && { maxCount: count }), ...toLeader };
}

function eventOf(event: NonNullable<(ResolvedEvent | AllStreamResolvedEvent)['event']>): EsdbEvent {
  const { streamId, revision, position, data, metadata } = event;
  return { stream: streamId, revision: Number(revision), position: safePosition(position?.commit ?? notTold), data, metadata };
}

function positionAt(position: number): { commit: bigint; prepare: bigint } {
  return { commit: BigInt(position), prepare: BigInt(position) };
}

/** What servers before 22.6 return instead of a position when a stream is read. */
const notTold = 2n ** 64n - 1n;

function safePosition(position: bigint): number {
  if (position === notTold)
    throw new LogUnavailable('this EventStoreDB does not tell the positions of a stream: use version 22.6 or later');
  // A byte offset of nine petabytes.
  if (position > BigInt(Number.MAX_SAFE_INTEGER)) throw new LogUnavailable(`position ${position} of EventStoreDB is too large`);
  return Number(position);
}
