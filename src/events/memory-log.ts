import type { Random } from '../platform/random.ts';
import { createCommitFeed } from './commit-feed.ts';
import { elementsFrom, takeBatch, type SizedCommit } from './batches.ts';
import { encodeCommit, toRecordedCommit } from './codec.ts';
import { createMemoryEditions } from './memory-editions.ts';
import {
  LogUnavailable,
  WrongExpectedVersion,
  assertSameLog,
  type EventLog,
  type ExpectedVersion,
  type NewCommit,
  type NonEmpty,
  type StreamHead,
} from './event-log.ts';
import { assertSize, assertWellFormed, headAfter, headsOf, buildChain, isExpected } from './stream-chain.ts';
import { newLogId, newNamespace, type LogId, type StreamName } from './ids.ts';
import { lastPositionOf } from './position.ts';
import type { EventTypes } from './event-types.ts';

export interface MemoryLogOptions {
  readonly eventTypes: EventTypes;
  readonly random: Random;
  /** Generated if omitted. */
  readonly id?: LogId;
  readonly namespace?: string;
}

/** Creates an in-memory log for tests and simulations. */
export function createMemoryLog(options: MemoryLogOptions): EventLog {
  const { eventTypes } = options;
  const id = options.id ?? newLogId(options.random);
  const namespace = options.namespace ?? newNamespace(options.random);
  const all: SizedCommit[] = [];
  const streams = new Map<StreamName, SizedCommit[]>();
  const heads = new Map<StreamName, StreamHead>();
  const feed = createCommitFeed({ logId: id, last: 0, readCommits: (from) => takeBatch(elementsFrom(all, from - 1)) });
  let closed = false;
  let paused: Promise<unknown> | undefined;

  function assertOpen(): void {
    if (closed) throw new LogUnavailable('the log is closed');
  }

  function appendAll(stream: StreamName, expected: ExpectedVersion, commits: NonEmpty<NewCommit>): NonEmpty<StreamHead> {
    assertOpen();
    for (const commit of commits) assertWellFormed(stream, commit);
    const before = heads.get(stream);
    if (!isExpected(expected, before)) throw new WrongExpectedVersion(stream);
    const chain = buildChain(before, commits, (commit, after, index) => {
      const recorded = toRecordedCommit(all.length + 1 + index, stream, after, commit, eventTypes);
      const bytes = encodeCommit(recorded, eventTypes).length;
      assertSize(stream, bytes);
      return { recorded, bytes, head: headAfter(id, recorded) };
    });
    all.push(...chain);
    const streamCommits = streams.get(stream);
    if (streamCommits) streamCommits.push(...chain);
    else streams.set(stream, [...chain]);
    heads.set(stream, chain.at(-1)!.head);
    feed.publish(chain);
    return headsOf(chain);
  }

  return {
    id,
    namespace,
    dense: true,

    editions: createMemoryEditions({
      commits: all,
      createEmpty: () => createMemoryLog({ ...options, id, namespace }),
      assertOpen,
      pauseAppends(work) {
        const working = Promise.resolve().then(work);
        paused = Promise.allSettled([working]).then(() => (paused = undefined));
        return working;
      },
      replace(commits) {
        // `streams` and the reads in progress share these entries.
        for (const recorded of commits)
          Object.assign(all[recorded.commit - 1]!, { recorded, bytes: encodeCommit(recorded, eventTypes).length });
        feed.clearCache();
      },
    }),

    async append(stream, expected, commit) {
      if (paused) await paused;
      const [head] = appendAll(stream, expected, [commit]);
      return head;
    },

    async appendAll(stream, expected, commits) {
      if (paused) await paused;
      return appendAll(stream, expected, commits);
    },

    async *read(stream, fromVersion = 0) {
      const commits = streams.get(stream) ?? [];
      let at = commits.findIndex(({ recorded }) => recorded.firstVersion + recorded.events.length > fromVersion);
      while (at >= 0 && at < commits.length) {
        const batch = takeBatch(elementsFrom(commits, at));
        at += batch.length;
        yield batch;
      }
    },

    async commitAt(position) {
      assertSameLog(id, position);
      return all[position.commit - 1]?.recorded;
    },

    head: async (stream) => heads.get(stream) ?? 'no-stream',

    async tail() {
      const last = all.at(-1)?.recorded;
      return last && { position: lastPositionOf(id, last), time: last.time };
    },

    subscribe: (after, signal) => feed.subscribe(after, signal),

    async close() {
      closed = true;
      feed.close();
    },
  };
}
