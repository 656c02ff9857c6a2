import type { DomainEvent } from './event-types.ts';
import type { CommandId, LogId, StreamName } from './ids.ts';
import type { Position } from './position.ts';

// WHAT THE LOG PROMISES. The log is the truth: read models and the memory of actors are made of it, and can be made again.
//
//   event     something that happened; never changed, never deleted
//   commit    the events of one command, appended together: all of them or none
//   stream    the commits of one user; its events have the versions 0, 1, 2 and so on
//   position  a place in the one order of all events, over all streams
//
// A writer says where it believes that the stream ends. If another writer was faster, the append is refused. So two writers of one stream do no harm.
//
// The port has four adapters: `lmdb/` on one machine, `jetstream/` and `eventstoredb/` on servers, and `memory-log.ts` for tests.
// One suite of tests holds for all of them: test/contracts/event-log-contract.ts.

/** An append-only log of events. */
export interface EventLog {
  /** Made with the log, and part of every position in it. */
  readonly id: LogId;
  /** A random UUID, made with the log. The id of a user derives from it and the handle. */
  readonly namespace: string;
  /** Commits are numbered 1, 2, 3 and so on without gaps, so that a difference of two numbers is a count. */
  readonly dense: boolean;

  /**
   * Appends a commit to a stream, and returns the new end of the stream.
   * When it resolves, the commit is as durable as the engine promises. No subscriber sees it earlier.
   * @throws {WrongExpectedVersion} when another writer was faster: nothing was appended.
   * @throws {AppendOutcomeUnknown} when it may or may not have been appended: read the stream again before you decide anything.
   * @throws {LogUnavailable} when certainly nothing was appended, as with a full disk or a closed log.
   */
  append(stream: StreamName, expected: ExpectedVersion, commit: NewCommit): Promise<StreamHead>;

  /**
   * Appends several commits to one stream: all or none, under the same promises as `append`. Returns the end of the stream after each.
   * Only engines that can do it with one sync have it.
   */
  appendAll?(stream: StreamName, expected: ExpectedVersion, commits: NonEmpty<NewCommit>): Promise<NonEmpty<StreamHead>>;

  /**
   * Reads a stream in batches, from the commit that holds `fromVersion` to the end. A stream that does not exist is empty.
   * @throws {LogCorrupt} when a commit is damaged or missing.
   */
  read(stream: StreamName, fromVersion?: number): AsyncIterable<readonly RecordedCommit[]>;

  /** The commit at this position, or undefined when there is none. One look-up. @throws {PositionOfAnotherLog} */
  commitAt(position: Position): Promise<RecordedCommit | undefined>;

  /**
   * Where the stream ends, at a moment after this call began (linearizable).
   * `mayBeBehind`: an older end is good enough, and may come sooner. An append that expects it is then refused.
   */
  head(stream: StreamName, options?: { readonly mayBeBehind: boolean }): Promise<ExpectedVersion>;

  /**
   * Where the whole log ends: position and time of its last event, or undefined when it is empty.
   * A last commit that cannot be decoded counts too, where others may write to the server: so a reader that stopped there knows how far it is behind.
   */
  tail(): Promise<{ readonly position: Position; readonly time: number } | undefined>;

  /**
   * Every commit after this position, in order and in batches, then new ones as they come, until the signal aborts.
   * Nothing is skipped. Errors come out of the iteration, not out of this call.
   * @throws {PositionOfAnotherLog}
   * @throws {LogCorrupt} at a commit that cannot be decoded, or is another one than was read before. @throws {LogEndLost}
   */
  subscribe(after: Position | 'start', signal: AbortSignal): AsyncIterable<readonly RecordedCommit[]>;

  /** Why appends are refused at the moment, for operators, as with a full disk. Undefined while they are taken. Only engines that can tell have it. */
  refusal?(): Promise<string | undefined>;

  /** Who keeps the log. Only engines that copy it have this. @throws {LogUnavailable} while nobody can tell. */
  copies?(): Promise<LogCopies>;

  /** Lets running appends finish, and refuses new ones with LogUnavailable. */
  close(): Promise<void>;
}

export interface LogCopies {
  readonly all: number;
  /** Names of the servers that have a copy and do not answer. A log without a majority of its copies takes nothing. */
  readonly silent: readonly string[];
}

/** What one append writes. */
export interface NewCommit {
  readonly events: NonEmpty<DomainEvent>;
  /** Milliseconds since the epoch, by the clock of the writer. It may fall within a stream, when a clock is corrected: order comes from versions and positions. */
  readonly time: number;
  /** Absent when no command caused the events. */
  readonly metadata?: CommandMetadata;
}

/** What an actor must know to recognise a command that comes again. */
export interface CommandMetadata {
  readonly commandId: CommandId;
  /** A hash of what the command wanted, without secrets. The same id with another fingerprint is a misuse. */
  readonly fingerprint: string;
}

/** One append as it stands in the log. Event number `i` of it has the version `firstVersion + i`. */
export interface RecordedCommit extends NewCommit {
  /** Its number in the log. */
  readonly commit: number;
  readonly stream: StreamName;
  readonly firstVersion: number;
  /** Number of the previous commit of the stream; null for the first. A reader that finds another one stops, since some are missing. */
  readonly predecessor: number | null;
}

/** Where a stream ends: version and position of its last event. */
export interface StreamHead {
  readonly version: number;
  readonly position: Position;
}

/** What a writer believes: there is no such stream yet, or it ends where the last append or read said. */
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

export class LogCorrupt extends Error {
  readonly code = 'LOG_CORRUPT';
  override readonly name = 'LogCorrupt';
}

/** The log ends before a commit that somebody has read. Where its servers came back with older disks, they may get the newer ones again. */
export class LogEndLost extends LogCorrupt {
  constructor(commit: number, end: number) {
    super(`the position, in commit ${commit}, lies past the end of the log, which is commit ${end}: the log has lost some`);
  }
}

export class PositionOfAnotherLog extends Error {
  readonly code = 'POSITION_OF_ANOTHER_LOG';
  override readonly name = 'PositionOfAnotherLog';
}

/** @throws {PositionOfAnotherLog} */
export function assertOfLog(logId: LogId, position: Position): void {
  if (position.logId !== logId) throw new PositionOfAnotherLog('the position belongs to another event log');
}
