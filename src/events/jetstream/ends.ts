import type { Clock } from '../../platform/clock.ts';
import { LogCorrupt, LogEndLost, type EventLog, type ExpectedVersion } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import { lastPositionOf } from '../position.ts';
import { orUnavailable, toLogUnavailable, type JetStreamApi } from './api.ts';
import { expectingLast, lastSequenceIn, impossibleLastSequence } from './fence.ts';
import type { KnownCommits } from './known-commits.ts';
import { leaderTimeoutMs, type Leadership } from './leadership.ts';
import { descriptorSequence, commitOf, natsStreamOf, sequenceOf, subjectOf } from './message.ts';

/** The delay before retrying a head lookup while an append to the stream is in flight. */
const busyPauseMs = 5;

/**
 * How many times to ask replicas for an expected message before asking the leader. One replica may be stale, but there may be no leader for
 * several seconds.
 */
const replicaAttemptsMax = 10;

export interface EndsPorts {
  readonly api: JetStreamApi;
  readonly space: string;
  readonly edition: number;
  readonly logId: LogId;
  readonly commits: KnownCommits;
  readonly leadership: Leadership;
  readonly clock: Clock;
  /** @throws {LogUnavailable} */
  readonly assertOpen: () => void;
}

export function commitDiffers(commit: number): LogCorrupt {
  return new LogCorrupt(
    `commit ${commit} is not the one that was read before: the log lost its latest commits and has reused their numbers`,
  );
}

/** Looks up the end of the log and the heads of streams. Every function can throw `LogUnavailable`. */
export function createEnds({ api, space, edition, logId, commits, leadership, clock, assertOpen }: EndsPorts) {
  const stream = natsStreamOf(space, edition);

  /**
   * Returns the number of a stream's last commit, or 0 if it is empty. It sends an append whose precondition must fail, so that the result
   * comes from the same server state that real appends are checked against.
   */
  async function lastCommit(streamName: StreamName): Promise<number> {
    assertOpen();
    const deadline = clock.monotonicMs() + leaderTimeoutMs;
    for (;;) {
      const error = await api.probe(subjectOf(space, streamName, edition), expectingLast(impossibleLastSequence));
      const last = lastSequenceIn(error);
      if (typeof last === 'number') return last === 0 ? 0 : commitOf(last);
      if (last !== 'busy' || clock.monotonicMs() > deadline) throw toLogUnavailable(error);
      await clock.sleep(busyPauseMs);
    }
  }

  async function head(streamName: StreamName, { allowStale = false } = {}): Promise<ExpectedVersion> {
    for (;;) {
      const validUntil = allowStale ? Infinity : await orUnavailable(leadership.confirm());
      const last = await lastCommit(streamName);
      if (clock.monotonicMs() > validUntil) continue;
      return last === 0 ? 'no-stream' : commits.headAt(last);
    }
  }

  async function tail(): ReturnType<EventLog['tail']> {
    assertOpen();
    const message = await orUnavailable(api.lastMessage(stream));
    if (message === undefined) return assertEmpty();
    if (message.sequence === descriptorSequence) return undefined;
    try {
      const last = commits.decode(message);
      return { position: lastPositionOf(logId, last), time: last.time };
    } catch (cause) {
      if (!(cause instanceof LogCorrupt)) throw cause;
      return { position: { logId, commit: commitOf(message.sequence), index: 0 }, time: message.storedAt ?? clock.now() };
    }
  }

  /** NATS reports no last message if that one is damaged, although it still counts it. */
  async function assertEmpty(): Promise<undefined> {
    const { messages, last_seq: last } = (await orUnavailable(api.streamInfo(stream))).state;
    if (messages <= 1 || (await orUnavailable(api.messageFromLeader(stream, last))) !== undefined) return undefined;
    throw new LogCorrupt(`commit ${commitOf(last)} is missing from the log`, { commit: commitOf(last) });
  }

  /**
   * Checks that the log still contains a commit. Only a confirmed leader is trusted to report that it was lost.
   * @throws {LogEndLost}
   */
  async function assertReached(commit: number): Promise<void> {
    if ((await orUnavailable(api.messageAt(stream, sequenceOf(commit)))) !== undefined) return;
    await orUnavailable(leadership.confirm());
    const last = (await tail())?.position.commit ?? 0;
    if (commit > last) throw new LogEndLost(commit, last);
  }

  /**
   * Checks that the last message that a reader saw is still in the log, before the reader resumes. `data` is its content, if known.
   * @throws {LogEndLost}
   * @throws {LogCorrupt} if a different commit now has that number.
   */
  async function assertSame(sequence: number, data: Uint8Array | undefined): Promise<void> {
    for (let attempts = 0; attempts < replicaAttemptsMax; attempts++) {
      const found = await orUnavailable(api.messageAnywhere(stream, sequence));
      if (found === undefined) await clock.sleep(busyPauseMs);
      else if (data === undefined || Buffer.compare(found.data, data) === 0) return;
      else throw commitDiffers(commitOf(sequence));
    }
    await assertReached(commitOf(sequence));
  }

  return { lastCommit, head, tail, assertReached, assertSame };
}
