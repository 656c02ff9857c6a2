import { limits } from '../../config/limits.ts';
import { recordedCommitOf } from '../codec.ts';
import { AppendOutcomeUnknown, LogUnavailable, WrongExpectedVersion } from '../event-log.ts';
import { assertSize, assertWellFormed, headsOf, inChain, isExpected } from '../stream-chain.ts';
import type { ExpectedVersion, NewCommit, NonEmpty, StreamHead } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import type { EncodedCommit } from './format.ts';
import { encodedCommit } from './format.ts';
import type { EventTypes } from '../event-types.ts';
import { AppendQueue } from './append-queue.ts';
import type { QueuedAppend } from './append-queue.ts';

// Many appends, one sync. An append is checked and encoded at once, against the end of its stream as the queue will leave it. Then it waits in the queue.
// One group of appends at a time goes to disk:
//
//   idle ──append──→ gathering ──end of this turn of the event loop──→ writing ──synced──→ idle, or gathering if more are queued
//
// When a write fails, all queued appends are refused, since they may build on those that failed. If certainly nothing was written, it goes on with the next
// append. If that is not known, the log stops: only opening it again shows what is on disk.

export interface GroupCommitOptions {
  readonly eventTypes: EventTypes;
  readonly logId: LogId;
  /** Number of the last commit on disk. */
  readonly last: number;
  /** The end of a stream on disk. */
  readonly headOf: (stream: StreamName) => StreamHead | undefined;
  /** Resolves when all are synced. @throws {LogUnavailable} when none is written. @throws {AppendOutcomeUnknown} */
  readonly write: (group: readonly EncodedCommit[]) => Promise<void>;
  /** The group is on disk: readers may see it. */
  readonly written: (group: readonly EncodedCommit[]) => void;
  /** The log has stopped for good. */
  readonly stopped?: (error: LogUnavailable) => void;
}

export interface GroupCommit {
  /** Appends all the commits or none; returns the end of the stream after each. */
  append(stream: StreamName, expected: ExpectedVersion, commits: NonEmpty<NewCommit>): Promise<NonEmpty<StreamHead>>;
  /** @throws {LogUnavailable} when the log is closed, or stopped because it is not known what is on disk. */
  assertRunning(): void;
  /** Refuses new appends, and resolves when the queue is empty. */
  close(): Promise<void>;
}

export function createGroupCommit({ logId, eventTypes, headOf, write, written, ...options }: GroupCommitOptions): GroupCommit {
  const queue = new AppendQueue();
  let lastOnDisk = options.last;
  let state: 'idle' | 'gathering' | 'writing' = 'idle';
  /** Why no more appends are taken. */
  let refusal: string | undefined;
  let closed: Promise<void> | undefined;
  let queueIsEmpty = () => {};

  function assertRunning(): void {
    if (refusal !== undefined) throw new LogUnavailable(refusal);
  }

  /** @throws when it is refused at once. */
  function enqueue(
    stream: StreamName,
    expected: ExpectedVersion,
    commits: NonEmpty<NewCommit>,
    { resolve, reject }: Pick<QueuedAppend, 'resolve' | 'reject'>,
  ): void {
    assertRunning();
    if (queue.waiting >= limits.appendsWaitingMax) throw new LogUnavailable(`${queue.waiting} appends wait for the disk already`);
    for (const commit of commits) assertWellFormed(stream, commit);
    const last = queue.lastOf(stream);
    const before = last?.commits.at(-1)?.head ?? headOf(stream);
    if (!isExpected(expected, before)) {
      if (last === undefined) throw new WrongExpectedVersion(stream);
      return queue.addRival(last, () => reject(new WrongExpectedVersion(stream)));
    }
    const next = lastOnDisk + queue.commits + 1;
    const encoded = inChain(before, commits, (commit, after, index) =>
      encodedCommit(logId, recordedCommitOf(next + index, stream, after, commit, eventTypes), eventTypes),
    );
    for (const { bytes } of encoded) assertSize(stream, bytes);
    queue.add({ stream, commits: encoded, resolve, reject });
    if (state === 'idle') gather();
  }

  function gather(): void {
    state = 'gathering';
    setImmediate(() => void writeGroup());
  }

  async function writeGroup(): Promise<void> {
    state = 'writing';
    const group = queue.nextGroup();
    const commits = group.flatMap((append) => append.commits);
    try {
      await write(commits);
    } catch (error) {
      refuseAll(group.length, error instanceof Error ? error : new AppendOutcomeUnknown('the write failed', { cause: error }));
      return goOn();
    }
    lastOnDisk += commits.length;
    queue.remove(group.length);
    written(commits);
    for (const append of group) {
      append.resolve(headsOf(append.commits));
      queue.refuseRivals(append);
    }
    goOn();
  }

  function goOn(): void {
    state = 'idle';
    if (queue.isEmpty) queueIsEmpty();
    else gather();
  }

  /** `failed`: how many of them were in the group that failed with this error. */
  function refuseAll(failed: number, error: Error): void {
    if (!(error instanceof LogUnavailable)) {
      refusal = 'the log was stopped, because it is not known whether the last commits are on disk: start the process again';
      options.stopped?.(new LogUnavailable(refusal, { cause: error }));
    }
    for (const [index, append] of queue.remove().entries()) {
      append.reject(index < failed ? error : new LogUnavailable('not appended, because the appends before it failed', { cause: error }));
      queue.refuseRivals(append);
    }
  }

  return {
    assertRunning,
    append: (stream, expected, commits) => new Promise((resolve, reject) => enqueue(stream, expected, commits, { resolve, reject })),
    close() {
      refusal ??= 'the log is closed';
      closed ??= new Promise((resolve) => {
        queueIsEmpty = resolve;
        if (state === 'idle') resolve();
      });
      return closed;
    },
  };
}
