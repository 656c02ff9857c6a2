import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Metrics } from '../../platform/metrics.ts';
import type { PauseIfDue } from '../../platform/throttle.ts';
import { createCommitFeed } from '../commit-feed.ts';
import { elementsFrom, takeBatch } from '../batches.ts';
import { LogUnavailable, assertSameLog, type LogCorrupt, type EventLog, type RecordedCommit, type StreamHead } from '../event-log.ts';
import { createChainCheck, headAfter } from '../stream-chain.ts';
import { lastPositionOf } from '../position.ts';
import type { CommitStore } from './store.ts';
import { createGroupCommit, type GroupCommit } from './group-commit.ts';
import { decodeHead, decodeLink, type EncodedCommit } from './format.ts';
import { unlessDamaged, withRemedy } from './damage.ts';
import { readSoundBytes, readStored } from './read-stored.ts';
import { createStreamHeads, type StreamHeads } from './stream-heads.ts';

/** How often a read-only process polls for new commits. */
const readOnlyPollMs = 50;

/** A stream read yields to the event loop after this long. A stream's commits are scattered, and each disk read blocks the thread. */
const readingStepMs = 1;

export interface StoredLogOptions {
  readonly readOnly: boolean;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics?: Metrics;
  /** Called if the log stops permanently. */
  readonly onStopped?: (error: Error) => void;
}

export interface StoredLog extends EventLog {
  readonly pauseAppends: GroupCommit['pause'];
  /** Drops everything that was cached from the store. Call this during a pause, after the store has switched to another edition. */
  reload(): void;
  /** Completes the index on disk, while appends wait. */
  flushIndex(): Promise<void>;
}

/** Implements `EventLog` on a store, using group commit for appends, the head index for reads, and a commit feed for subscriptions. */
export function createStoredLog(store: CommitStore, { readOnly, clock, logger, metrics, onStopped }: StoredLogOptions): StoredLog {
  const { id } = store;
  let ends = readEnds(store);
  // A writer must know all heads before it accepts an append.
  if (!readOnly) void ends.heads;

  /** Returns the end of the log and the stream heads, reloading them if another process has appended. */
  function currentEnds(): typeof ends {
    appends.assertRunning();
    if (readOnly && store.last() !== ends.last) ends = readEnds(store);
    return ends;
  }

  function readBatch(commits: Iterable<number>): RecordedCommit[] {
    const batch = takeBatch(readUntilDamage(store, commits));
    metrics?.commitsRead.inc(batch.length);
    return batch;
  }

  /** Returns a function that yields to the event loop when a step is over, and otherwise returns undefined. */
  function createPause(): PauseIfDue {
    let since = clock.monotonicMs();
    const pause = async () => {
      await nextTurn();
      appends.assertRunning();
      since = clock.monotonicMs();
    };
    return () => (clock.monotonicMs() - since < readingStepMs ? undefined : pause());
  }

  async function write(group: readonly EncodedCommit[]): Promise<void> {
    const slice = ends.heads.slice(group.length);
    if (!(await store.write(group, slice)))
      throw new LogUnavailable(`another process is writing to ${store.path}: only one writer is allowed`);
    if (slice) ends.heads.markWritten(slice);
  }

  const feed = createCommitFeed({
    logId: id,
    last: ends.last,
    readCommits: (from, to) => readBatch(numbers(from, to)),
    ...(readOnly && { poll: { last: () => store.last(), wait: (signal: AbortSignal) => clock.sleep(readOnlyPollMs, signal) } }),
  });

  const appends = createGroupCommit({
    eventTypes: store.eventTypes,
    logId: id,
    last: ends.last,
    headOf: (stream) => ends.heads.get(stream),
    write,
    onWritten(group) {
      for (const { recorded, head } of group) ends.heads.record(recorded.stream, head);
      ends.tail = group.at(-1)!.recorded;
      ends.last = ends.tail.commit;
      feed.publish(group);
    },
    ...(onStopped && { onStopped }),
  });

  /** Completes the index, so that the next start does not have to reindex the latest commits. */
  async function flushIndex(): Promise<void> {
    const rest = ends.heads.remaining();
    if (rest === undefined) return;
    await store.write([], rest).then(
      () => ends.heads.markWritten(rest),
      (error: unknown) => {
        logger.warn({ err: error }, 'cannot write the event log index; the latest commits will be reindexed at the next start');
      },
    );
  }

  async function close(): Promise<void> {
    await appends.close();
    feed.close();
    if (!readOnly) await flushIndex();
    await store.close();
  }

  let closed: Promise<void> | undefined;
  return {
    id,
    namespace: store.namespace,
    dense: true,
    ...appendMethods(appends, readOnly),

    async *read(stream, fromVersion = 0) {
      const { heads } = currentEnds();
      const pause = createPause();
      const commits = await listStreamCommits(store, heads.get(stream), fromVersion, pause);
      const check = createChainCheck(stream, fromVersion === 0);
      for (let at = 0; at < commits.length;) {
        await pause();
        appends.assertRunning();
        const batch = readBatch(elementsFrom(commits, at));
        at += batch.length;
        withRemedy(store.path, () => batch.forEach(check));
        yield batch;
      }
    },

    async commitAt(position) {
      assertSameLog(id, position);
      const { last } = currentEnds();
      return position.commit >= 1 && position.commit <= last ? readStored(store, position.commit).recorded : undefined;
    },

    head: async (stream) => currentEnds().heads.get(stream) ?? 'no-stream',

    async tail() {
      const { tail, last } = currentEnds();
      return tail ? { position: lastPositionOf(id, tail), time: tail.time } : readTail(store, last);
    },

    subscribe: (after, signal) => feed.subscribe(after, signal),

    pauseAppends: appends.pause,

    flushIndex: () => appends.pause(flushIndex),

    reload() {
      // The buffered heads must go too. A flush in progress would overwrite the new index with older heads.
      ends = readEnds(store);
      void ends.heads;
      feed.clearCache();
    },

    close() {
      closed ??= close();
      return closed;
    },
  };
}

function appendMethods(appends: GroupCommit, readOnly: boolean): Pick<EventLog, 'append' | 'appendAll'> {
  const assertWritable = () => {
    if (readOnly) throw new LogUnavailable('the log was opened read-only');
  };
  return {
    async append(stream, expected, commit) {
      assertWritable();
      const [head] = await appends.append(stream, expected, [commit]);
      return head;
    },
    async appendAll(stream, expected, commits) {
      assertWritable();
      return appends.append(stream, expected, commits);
    },
  };
}

/** Loads the end of the log. The heads are loaded at their first use, so that damage does not stop a reader that needs none. */
function readEnds(store: CommitStore) {
  const last = store.last();
  let heads: StreamHeads | undefined;
  return {
    last,
    tail: undefined as RecordedCommit | undefined,
    get heads() {
      return (heads ??= loadStreamHeads(store, last));
    },
  };
}

/** A damaged last commit still counts, with the time of the last readable one, so that readers get as far as the damage. */
function readTail(store: CommitStore, last: number): Awaited<ReturnType<EventLog['tail']>> {
  const position = { logId: store.id, commit: last, index: 0 };
  for (let commit = last; commit > 0; commit -= 1) {
    const recorded = unlessDamaged(() => readStored(store, commit).recorded);
    if (recorded) return { position: commit === last ? lastPositionOf(store.id, recorded) : position, time: recorded.time };
  }
  return last === 0 ? undefined : { position, time: 0 };
}

export function* readEach(store: CommitStore, commits: Iterable<number>) {
  for (const commit of commits) yield readStored(store, commit);
}

/** Ends before a damaged commit, so that the reader gets every sound commit before the error. */
function* readUntilDamage(store: CommitStore, commits: Iterable<number>) {
  let isFirst = true;
  for (const commit of commits) {
    const stored = isFirst ? readStored(store, commit) : unlessDamaged(() => readStored(store, commit));
    if (stored === undefined) return;
    yield stored;
    isFirst = false;
  }
}

export function* numbers(from: number, to: number): Generator<number> {
  for (let commit = from; commit <= to; commit += 1) yield commit;
}

/**
 * Walks back from the head to list a stream's commit numbers, starting with the commit that contains `fromVersion`.
 * @throws {LogCorrupt}
 */
async function listStreamCommits(
  store: CommitStore,
  head: StreamHead | undefined,
  fromVersion: number,
  pause: PauseIfDue,
): Promise<number[]> {
  const commits: number[] = [];
  let commit = head === undefined || head.version < fromVersion ? 0 : head.position.commit;
  while (commit > 0) {
    commits.push(commit);
    const { firstVersion, predecessor } = decodeLink(commit, readSoundBytes(store, commit));
    commit = firstVersion <= fromVersion ? 0 : predecessor;
    const pausing = pause();
    if (pausing) await pausing;
  }
  return commits.toReversed();
}

/** Returns the stream heads as of commit `last`, from the stored index plus the commits that it does not cover yet. */
export function loadStreamHeads(store: CommitStore, last: number): StreamHeads {
  const indexed = store.indexed();
  const heads = createStreamHeads({
    indexed,
    headOnDisk(stream) {
      const bytes = store.head(stream);
      return bytes && decodeHead(store.id, bytes);
    },
  });
  // An unreadable commit may be the head of any stream, unless a later commit follows it.
  const unreadable = new Map<number | null, LogCorrupt>();
  for (let commit = indexed + 1; commit <= last; commit += 1) {
    const recorded = unlessDamaged(
      () => readStored(store, commit).recorded,
      (error) => unreadable.set(commit, error),
    );
    if (recorded === undefined) continue;
    if (unreadable.get(recorded.predecessor)?.kind === 'log') unreadable.delete(recorded.predecessor);
    heads.record(recorded.stream, headAfter(store.id, recorded));
  }
  for (const error of unreadable.values()) throw error;
  return heads;
}
