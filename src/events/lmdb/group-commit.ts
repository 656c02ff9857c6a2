import { limits } from '../../config/limits.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import { toRecordedCommit } from '../codec.ts';
import {
  AppendOutcomeUnknown,
  LogCorrupt,
  LogUnavailable,
  WrongExpectedVersion,
  type ExpectedVersion,
  type NewCommit,
  type NonEmpty,
  type StreamHead,
} from '../event-log.ts';
import { assertSize, assertWellFormed, headsOf, buildChain, isExpected } from '../stream-chain.ts';
import type { LogId, StreamName } from '../ids.ts';
import { encodedCommit, type EncodedCommit } from './format.ts';
import type { EventTypes } from '../event-types.ts';
import { AppendQueue, type QueuedAppend } from './append-queue.ts';

// Group commit: many appends share one disk sync. Each append is validated and encoded immediately, against the head that its stream will
// have after the queued appends. It then waits in the queue, and one group is written at a time:
//
//   idle ──append──→ gathering ──end of this event loop iteration──→ writing ──synced──→ idle, or gathering if more are queued
//
// If a write fails, all queued appends fail, because they may depend on the failed ones. If nothing was written, the log keeps accepting
// new appends. If the outcome is unknown, the log stops, because only reopening it can establish what is on disk.

export interface GroupCommitOptions {
  readonly eventTypes: EventTypes;
  readonly logId: LogId;
  /** Number of the last commit on disk. */
  readonly last: number;
  /** Returns a stream's head among the commits on disk. */
  readonly headOf: (stream: StreamName) => StreamHead | undefined;
  /**
   * Resolves once the group is synced.
   * @throws {LogUnavailable} if nothing was written.
   * @throws {LogCorrupt} if damage prevented the write.
   * @throws {AppendOutcomeUnknown}
   */
  readonly write: (group: readonly EncodedCommit[]) => Promise<void>;
  /** Called once a group is durable and may become visible to readers. */
  readonly onWritten: (group: readonly EncodedCommit[]) => void;
  /** Called if the log stops permanently. */
  readonly onStopped?: (error: LogUnavailable) => void;
}

export interface GroupCommit {
  /** Appends the commits atomically, and returns the head after each. */
  append(stream: StreamName, expected: ExpectedVersion, commits: NonEmpty<NewCommit>): Promise<NonEmpty<StreamHead>>;
  /** @throws {LogUnavailable} if the log is closed, or has stopped after a write with an unknown outcome. */
  assertRunning(): void;
  /** Runs `work` between two groups, while appends wait in the queue. If it throws `AppendOutcomeUnknown`, the log stops. */
  pause(work: () => Promise<void>): Promise<void>;
  /** Rejects new appends, and resolves when the queue is empty. */
  close(): Promise<void>;
}

export function createGroupCommit({ logId, eventTypes, headOf, write, onWritten, ...options }: GroupCommitOptions): GroupCommit {
  const queue = new AppendQueue();
  const writeLock = new Semaphore(1);
  let lastOnDisk = options.last;
  let state: 'idle' | 'gathering' | 'writing' = 'idle';
  /** Set once the log no longer accepts appends. */
  let stopReason: string | undefined;
  let closed: Promise<void> | undefined;
  let onDrained = () => {};

  function assertRunning(): void {
    if (stopReason !== undefined) throw new LogUnavailable(stopReason);
  }

  /** @throws if the append can be rejected immediately. */
  function enqueue(
    stream: StreamName,
    expected: ExpectedVersion,
    commits: NonEmpty<NewCommit>,
    { resolve, reject }: Pick<QueuedAppend, 'resolve' | 'reject'>,
  ): void {
    assertRunning();
    if (queue.waiting >= limits.appendsWaitingMax) throw new LogUnavailable(`${queue.waiting} appends are already waiting for the disk`);
    for (const commit of commits) assertWellFormed(stream, commit);
    const last = queue.lastOf(stream);
    const before = last?.commits.at(-1)?.head ?? headOf(stream);
    if (!isExpected(expected, before)) {
      if (last === undefined) throw new WrongExpectedVersion(stream);
      return queue.addConflict(last, () => reject(new WrongExpectedVersion(stream)));
    }
    const next = lastOnDisk + queue.commits + 1;
    const encoded = buildChain(before, commits, (commit, after, index) =>
      encodedCommit(logId, toRecordedCommit(next + index, stream, after, commit, eventTypes), eventTypes),
    );
    for (const { bytes } of encoded) assertSize(stream, bytes);
    queue.add({ stream, commits: encoded, resolve, reject });
    if (state === 'idle') gather();
  }

  function gather(): void {
    state = 'gathering';
    setImmediate(() => void writeLock.run(writeGroup));
  }

  async function writeGroup(): Promise<void> {
    // A failure during a pause has already rejected the appends.
    if (queue.isEmpty) return scheduleNext();
    state = 'writing';
    const group = queue.nextGroup();
    const commits = group.flatMap((append) => append.commits);
    try {
      await write(commits);
    } catch (error) {
      failAll(group.length, error instanceof Error ? error : new AppendOutcomeUnknown('the write failed', { cause: error }));
      return scheduleNext();
    }
    lastOnDisk += commits.length;
    queue.remove(group.length);
    onWritten(commits);
    for (const append of group) {
      append.resolve(headsOf(append.commits));
      queue.rejectConflicts(append);
    }
    scheduleNext();
  }

  function scheduleNext(): void {
    state = 'idle';
    if (queue.isEmpty) onDrained();
    else gather();
  }

  /** Fails all queued appends. The first `failed` of them were in the group that caused the error. */
  function failAll(failed: number, error: Error): void {
    if (!(error instanceof LogUnavailable || error instanceof LogCorrupt)) {
      stopReason = 'the log was stopped, because it is not known whether the last commits are on disk: restart the process';
      options.onStopped?.(new LogUnavailable(stopReason, { cause: error }));
    }
    for (const [index, append] of queue.remove().entries()) {
      append.reject(index < failed ? error : new LogUnavailable('not appended, because the appends before it failed', { cause: error }));
      queue.rejectConflicts(append);
    }
  }

  return {
    assertRunning,
    append: (stream, expected, commits) => new Promise((resolve, reject) => enqueue(stream, expected, commits, { resolve, reject })),
    pause: (work) =>
      writeLock.run(async () => {
        assertRunning();
        await work().catch((error: unknown) => {
          if (error instanceof AppendOutcomeUnknown) failAll(0, error);
          throw error;
        });
      }),
    close() {
      stopReason ??= 'the log is closed';
      closed ??= new Promise((resolve) => {
        onDrained = resolve;
        if (state === 'idle') resolve();
      });
      return closed;
    },
  };
}
