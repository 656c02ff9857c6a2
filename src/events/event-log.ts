import type { DomainEvent } from './event-types.ts';
import type { CommandId, LogId, StreamName } from './ids.ts';
import type { Position } from './position.ts';

// The event log is the source of truth. Read models and actor state are derived from it, and can be rebuilt from it at any time.
//
//   event     an immutable record of something that happened; it is never changed in place
//   commit    the events of one command, appended atomically
//   stream    the commits of one user or system process; its events have the versions 0, 1, 2 and so on
//   head      the last event of a stream
//   position  the location of an event in the total order across all streams
//
// Appends use optimistic concurrency control. The writer passes the head that it expects, and the append fails if another writer has
// appended since. Two concurrent writers therefore cannot corrupt a stream.
//
// This interface has four adapters: `lmdb/` is embedded in the process, `jetstream/` and `eventstoredb/` use external servers, and
// `memory-log.ts` is for tests. All four must pass test/contracts/event-log-contract.ts.

/** An append-only log of events. `editions.ts` adds the optional `editions` property, which erasure uses. */
export interface EventLog {
  /** Generated when the log is created. Every position contains it, so positions from different logs cannot be confused. */
  readonly id: LogId;
  /** A random UUID, generated when the log is created. A user's id is derived from this namespace and the user's handle. */
  readonly namespace: string;
  /** True if commits are numbered 1, 2, 3 and so on without gaps, so that subtracting two commit numbers gives a count. */
  readonly dense: boolean;

  /**
   * Appends a commit to a stream and returns the stream's new head.
   * The promise resolves once the commit is as durable as the adapter guarantees. No subscriber sees the commit before it is durable.
   * @throws {WrongExpectedVersion} if another writer appended first. Nothing was appended.
   * @throws {AppendOutcomeUnknown} if the commit may or may not have been appended. Read the stream again before making another decision.
   * @throws {LogUnavailable} if the commit was definitely not appended, for example because the disk is full or the log is closed.
   * @throws {LogCorrupt} if damage prevented the append. Nothing was appended.
   */
  append(stream: StreamName, expected: ExpectedVersion, commit: NewCommit): Promise<StreamHead>;

  /**
   * Atomically appends several commits to one stream, with the same guarantees as `append`. Returns the head after each commit.
   * An adapter implements this only if it can write all the commits with a single disk sync.
   */
  appendAll?(stream: StreamName, expected: ExpectedVersion, commits: NonEmpty<NewCommit>): Promise<NonEmpty<StreamHead>>;

  /**
   * Reads a stream in batches, from the commit that contains `fromVersion` to the head. A stream that does not exist is empty.
   * @throws {LogCorrupt} if a commit is damaged or missing.
   */
  read(stream: StreamName, fromVersion?: number): AsyncIterable<readonly RecordedCommit[]>;

  /**
   * Returns the commit at a position with a single lookup, or undefined if there is none.
   * @throws {PositionOfAnotherLog}
   */
  commitAt(position: Position): Promise<RecordedCommit | undefined>;

  /**
   * Returns the head of a stream. The read is linearizable: it reflects every append that completed before this call began.
   * With `allowStale`, the adapter may return an older head if that is faster. An append that expects a stale head fails safely.
   */
  head(stream: StreamName, options?: { readonly allowStale: boolean }): Promise<ExpectedVersion>;

  /**
   * Returns the position and time of the last event in the whole log, or undefined if the log is empty.
   * On a server that other programs can write to, the last commit counts even if it cannot be decoded. A subscriber that stopped at that
   * commit can then still measure its lag.
   */
  tail(): Promise<{ readonly position: Position; readonly time: number } | undefined>;

  /**
   * Yields every commit after the given position, in order and in batches, and then yields new commits until the signal aborts.
   * No commit is ever skipped. Errors are thrown by the iteration, not by this call.
   * @throws {PositionOfAnotherLog}
   * @throws {LogCorrupt} if a commit cannot be decoded, or differs from the commit that was read at that position earlier.
   * @throws {LogEndLost} if the log ends before the position.
   */
  subscribe(after: Position | 'start', signal: AbortSignal): AsyncIterable<readonly RecordedCommit[]>;

  /**
   * Explains to operators why the log currently rejects appends, such as a full disk. Returns undefined while the log is writable.
   * Only adapters that can detect this implement it.
   */
  readOnlyReason?(): Promise<string | undefined>;

  /**
   * Returns the status of the replicas. Only replicated logs implement this.
   * @throws {LogUnavailable} if the status cannot be determined.
   */
  replicas?(): Promise<LogReplicas>;

  /**
   * Returns how much of its size limit the log has used. Only logs whose servers enforce such a limit implement this.
   * @throws {LogUnavailable}
   */
  capacity?(): Promise<LogCapacity>;

  /** Waits for in-flight appends to finish. New appends fail with `LogUnavailable`. */
  close(): Promise<void>;
}

export interface LogCapacity {
  /** The log's name on its servers. */
  readonly name: string;
  readonly usedBytes: number;
  /** Null if no limit is set. */
  readonly freeBytes: number | null;
  /** True if it is time to raise the limit. */
  readonly isLow: boolean;
}

export interface LogReplicas {
  /** The NATS stream that holds the log. Its name changes with each erasure. */
  readonly stream?: string;
  readonly all: number;
  /** Names of the replica servers that are not responding. The log accepts appends only while a majority of its replicas is available. */
  readonly silent: readonly string[];
}

/** A commit that has not been appended yet. */
export interface NewCommit {
  readonly events: NonEmpty<DomainEvent>;
  /**
   * Milliseconds since the epoch, on the writer's clock. Clock corrections can make it decrease, so order by version or position instead.
   */
  readonly time: number;
  /** Absent if the events were not caused by a command. */
  readonly metadata?: CommandMetadata;
}

/** Lets an actor recognize a retried command, which makes commands idempotent. */
export interface CommandMetadata {
  readonly commandId: CommandId;
  /** A hash of the command's input, excluding secrets. Reusing a command id with a different fingerprint is an error. */
  readonly fingerprint: string;
}

/** A commit as it is stored in the log. The event at index `i` has the version `firstVersion + i`. */
export interface RecordedCommit extends NewCommit {
  /** The commit's sequence number in the whole log. */
  readonly commit: number;
  readonly stream: StreamName;
  readonly firstVersion: number;
  /**
   * The number of the stream's previous commit, or null for its first commit. If it does not match, a commit is missing and the reader must
   * stop.
   */
  readonly predecessor: number | null;
}

/** The version and position of a stream's last event. */
export interface StreamHead {
  readonly version: number;
  readonly position: Position;
}

/** The precondition of an append: the stream does not exist yet, or still has the head that the writer last saw. */
export type ExpectedVersion = 'no-stream' | StreamHead;

export type NonEmpty<T> = readonly [T, ...T[]];

export class WrongExpectedVersion extends Error {
  readonly code = 'WRONG_EXPECTED_VERSION';
  override readonly name = 'WrongExpectedVersion';
  readonly stream: StreamName;
  constructor(stream: StreamName, options?: ErrorOptions) {
    super(`${stream}: another writer appended first`, options);
    this.stream = stream;
  }
}

export class AppendOutcomeUnknown extends Error {
  readonly code = 'APPEND_OUTCOME_UNKNOWN';
  override readonly name = 'AppendOutcomeUnknown';
}

export class LogUnavailable extends Error {
  readonly code = 'LOG_UNAVAILABLE';
  override readonly name = 'LogUnavailable';
}

export interface LogCorruptOptions extends ErrorOptions {
  readonly kind?: LogCorrupt['kind'];
  readonly commit?: number | undefined;
}

export class LogCorrupt extends Error {
  readonly code = 'LOG_CORRUPT';
  override readonly name = 'LogCorrupt';
  /** An `index` can be rebuilt from the commits. `newer-version` is not damage: the commit is intact, but this version cannot decode it. */
  readonly kind: 'log' | 'index' | 'newer-version';
  /** The commit that cannot be read, if it is known. */
  readonly commit: number | undefined;
  constructor(message?: string, options: LogCorruptOptions = {}) {
    super(message, options);
    this.kind = options.kind ?? 'log';
    this.commit = options.commit;
  }
}

/** The log ends before a commit that was read earlier. This can be temporary: its servers may have restarted with outdated disks. */
export class LogEndLost extends LogCorrupt {
  constructor(commit: number, end: number) {
    super(`the event log has lost commits: commit ${commit} is past the end of the log, which is commit ${end}`);
  }
}

export class PositionOfAnotherLog extends Error {
  readonly code = 'POSITION_OF_ANOTHER_LOG';
  override readonly name = 'PositionOfAnotherLog';
}

/** @throws {PositionOfAnotherLog} */
export function assertSameLog(logId: LogId, position: Position): void {
  if (position.logId !== logId) throw new PositionOfAnotherLog('the position belongs to another event log');
}
