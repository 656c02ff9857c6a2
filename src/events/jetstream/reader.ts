import type { Metrics } from '../../platform/metrics.ts';
import { LogUnavailable, type EventLog, type RecordedCommit } from '../event-log.ts';
import { createChainCheck } from '../stream-chain.ts';
import type { StreamName } from '../ids.ts';
import { replyTimeoutMs, orUnavailable } from './api.ts';
import { deliver } from './delivery/deliver.ts';
import type { DeliveryPorts } from './delivery/options.ts';
import type { KnownCommits } from './known-commits.ts';
import { sequenceOf, subjectOf } from './message.ts';

/**
 * How many commits are read individually from the end of a stream before a consumer reads the rest. In a replicated log, creating a
 * consumer costs as much as a hundred reads.
 */
const singleReadsMax = 128;

export interface StreamReaderPorts extends DeliveryPorts {
  readonly space: string;
  readonly edition: number;
  /** Number of the stream's last commit, 0 for none. */
  readonly lastCommit: (streamName: StreamName) => Promise<number>;
  readonly commits: KnownCommits;
  readonly closing: AbortSignal;
  readonly metrics: Pick<Metrics, 'commitsRead'> | undefined;
}

/**
 * Implements `EventLog.read` by following predecessor links back from the head, which covers most streams completely.
 * Only the older part of a long stream is read with a consumer. Each consumer requires consensus, and creating one for every actor that
 * moves to another node kept the servers busy for ten seconds.
 */
export function createStreamReader(ports: StreamReaderPorts): EventLog['read'] {
  const { api, stream, space, edition, commits, closing, metrics } = ports;

  return async function* read(streamName, fromVersion = 0) {
    const last = await ports.lastCommit(streamName);
    const end = last === 0 ? [] : await walkBack(last, fromVersion);
    const first = end[0];
    if (first === undefined) return;
    const check = createChainCheck(streamName, fromVersion === 0);
    const checked = (batch: readonly RecordedCommit[]) => {
      for (const commit of batch) check(commit);
      metrics?.commitsRead.inc(batch.length);
      return batch;
    };
    if (first.firstVersion > fromVersion && first.predecessor !== null) {
      for await (const batch of readUpTo(first.commit, streamName, fromVersion)) yield checked(batch);
    }
    yield checked(end);
  };

  /** Returns up to `singleReadsMax` of the latest commits in order, going no further back than the one that contains `fromVersion`. */
  async function walkBack(last: number, fromVersion: number): Promise<readonly RecordedCommit[]> {
    const found: RecordedCommit[] = [];
    let at: number | null = last;
    while (at !== null && found.length < singleReadsMax) {
      const commit: RecordedCommit = await commits.read(at);
      if (commit.firstVersion + commit.events.length <= fromVersion) break;
      found.push(commit);
      at = commit.firstVersion <= fromVersion ? null : commit.predecessor;
    }
    return found.toReversed();
  }

  /** Reads from the commit that contains `fromVersion` up to, but excluding, commit number `end`. */
  async function* readUpTo(end: number, streamName: StreamName, fromVersion: number): AsyncGenerator<readonly RecordedCommit[]> {
    const from = sequenceOf(fromVersion === 0 ? 1 : await findCommitNumber(streamName, fromVersion, end));
    const subject = subjectOf(space, streamName, edition);
    for await (const messages of deliver(ports, { from, subject, signal: closing, timeoutMs: replyTimeoutMs })) {
      const batch = messages.filter(({ sequence }) => sequence < sequenceOf(end)).map(commits.decode);
      if (batch.length > 0) yield batch;
      if (batch.length < messages.length) return;
    }
    throw new LogUnavailable('the log is closed');
  }

  /**
   * Finds the commit that contains a version by binary search, since commit numbers increase with versions. `end` must be a later commit.
   */
  async function findCommitNumber(streamName: StreamName, version: number, end: number): Promise<number> {
    let [low, high] = [1, end];
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      const message = await orUnavailable(api.nextMessage(stream, subjectOf(space, streamName, edition), sequenceOf(middle)));
      const commit = message && commits.decode(message);
      if (commit === undefined || commit.firstVersion > version) high = middle;
      else low = commit.commit;
    }
    return low;
  }
}
