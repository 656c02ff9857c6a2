import { LogCorrupt, type EventLog, type RecordedCommit } from './event-log.ts';

// No storage engine reliably removes bytes in place, so erasure replaces the whole log with a redacted copy. An edition is one physical
// copy of a log. All editions have the same id, and the same number, stream, versions and time for each commit.
//
//   begin          creates an empty draft, which no reader or writer of the log can see
//   append         fills the draft
//   activate       fences the current edition, copies its remaining commits, and makes the draft the current edition
//   removeOthers   deletes every edition but the current one
//
// After a crash before the fence, the draft is garbage. After the fence, any process that uses the log completes the switch.

// A draft is itself an `EventLog`, so declaring this property there would create an import cycle.
declare module './event-log.ts' {
  interface EventLog {
    /** Replaces the log with a redacted copy while it is in use. Absent if the adapter cannot do that, or the log is read-only. */
    readonly editions?: LogEditions;
  }
}

export interface LogEditions {
  /** Returns the size of the current edition in bytes. */
  size(): Promise<number>;
  /** Explains to operators why a draft cannot be written now and what to do, for example if a replica is down or space is short. */
  obstacle(): Promise<string | undefined>;
  /**
   * Starts a draft. An earlier draft is deleted, and can no longer be activated even if its writer is still running.
   * @throws {LogUnavailable}
   */
  begin(): Promise<DraftEdition>;
  /**
   * Deletes former editions and abandoned drafts, and resolves once no replica has them. It is safe to repeat.
   * @throws {LogUnavailable} if that cannot be confirmed.
   */
  removeOthers(signal?: AbortSignal): Promise<void>;
}

export interface DraftEdition {
  /** Reads the appended commits back from storage. It rejects appends, and is closed by `activate` and `discard`. */
  readonly log: EventLog;
  /** The folder in which another process can open a draft of the embedded log for reading. */
  readonly directory?: string;
  /**
   * Adds the next commits of the log, beginning with commit 1.
   * @throws {LogCorrupt} if a commit is out of sequence.
   * @throws {LogUnavailable}
   */
  append(commits: readonly RecordedCommit[]): Promise<void>;
  /**
   * Does the slow part of `activate` in advance, on an engine that needs minutes to make a draft durable. No `append` may follow.
   * @throws {LogUnavailable}
   */
  prepare?(signal?: AbortSignal): Promise<void>;
  /**
   * Copies the commits that the draft lacks unchanged, makes it durable, and switches to it. Appends to the log wait during the switch, and
   * reads and subscriptions continue in every process. A read that starts afterwards returns the draft's commits.
   * `confirm` runs at the last moment at which the switch can be canceled. It may read the log, but must be quick and must not append. If it
   * throws, nothing is switched and its error is rethrown.
   * @throws {LogUnavailable} after which either edition may be the current one. No acknowledged commit is lost.
   */
  activate(confirm?: () => Promise<void>): Promise<{ readonly pausedMs: number }>;
  /** Deletes the draft, unless the current edition has been fenced in its favor. It is safe to call at any time. */
  discard(): Promise<void>;
}

/**
 * Checks that a commit can take the place of `original`, the next commit that a draft lacks.
 * @throws {LogCorrupt}
 */
export function assertReplaces(copy: RecordedCommit, original: RecordedCommit | undefined): void {
  if (copy.commit !== original?.commit) throw new LogCorrupt(`commit ${copy.commit} is not the next commit of the draft`);
  const isSame =
    copy.stream === original.stream &&
    copy.firstVersion === original.firstVersion &&
    copy.predecessor === original.predecessor &&
    copy.time === original.time &&
    copy.events.length === original.events.length;
  if (!isSame) throw new LogCorrupt(`commit ${copy.commit} must have the same stream, versions and time in the draft as in the log`);
}
