import { LogCorrupt, LogUnavailable, type RecordedCommit, type StreamHead } from '../event-log.ts';
import type { LogId } from '../ids.ts';
import type { LogDescriptor } from '../log-descriptor.ts';

/** The source log of a copy. */
export interface SourceLog {
  readonly id: LogId;
  readonly namespace: string;
  /** True if its commits are numbered consecutively. Only then can the copy preserve the positions, and therefore the log id. */
  readonly dense: boolean;
}

/**
 * The target of a log copy. Between `begin` and `finish` it is marked as unfinished, and cannot be opened as a normal log.
 * The copy can resume after `close` or a crash.
 */
export interface LogImport {
  /** The source's id if positions are preserved. Otherwise a new id, so that the copy rejects cursors from the source. */
  readonly id: LogId;
  readonly keepsPositions: boolean;
  /** The number of commits copied so far. */
  count(): number;
  /** The last copied commit, as stored in the target. */
  last(): Promise<RecordedCommit | undefined>;
  /** Reads the commits that have been copied so far. */
  read(): AsyncIterable<RecordedCommit>;
  /** Marks the target as unfinished. */
  begin(): Promise<void>;
  /**
   * Appends the source's next commits, preserving their versions, times and metadata. As durable as `EventLog.append`.
   * @throws {LogCorrupt} if a commit is out of sequence. After any error, close the import and reopen it.
   */
  append(commits: readonly RecordedCommit[]): Promise<void>;
  /** Clears the unfinished mark, so that the target can be opened as a normal log. */
  finish(): Promise<void>;
  close(): Promise<void>;
}

/** @throws {LogUnavailable} if the target contains a log that is not a copy of the source. */
export function assertCopyOf(source: SourceLog, target: LogDescriptor, keepsPositions: boolean, location: string): void {
  const same = keepsPositions ? target.id === source.id : target.copyOf === source.id;
  if (same && target.namespace === source.namespace) return;
  throw new LogUnavailable(
    `${location} contains another event log (${target.id}), and a copy never overwrites data: choose an empty destination`,
  );
}

/**
 * Checks that a commit directly follows `before`, the previous head of its stream.
 * @throws {LogCorrupt}
 */
export function assertVersionFollows({ commit, stream, firstVersion }: RecordedCommit, before: StreamHead | undefined): void {
  const version = before === undefined ? 0 : before.version + 1;
  if (firstVersion === version) return;
  throw new LogCorrupt(
    `${stream}: the chain is broken at commit ${commit}: it has version ${firstVersion}, but version ${version} comes next`,
  );
}
