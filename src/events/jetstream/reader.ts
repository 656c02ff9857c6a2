import type { Metrics } from '../../platform/metrics.ts';
import { LogUnavailable } from '../event-log.ts';
import { createChainCheck } from '../stream-chain.ts';
import type { EventLog, RecordedCommit } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import { replyTimeoutMs, orUnavailable } from './api.ts';
import { deliver } from './delivery/deliver.ts';
import type { DeliveryPorts } from './delivery/options.ts';
import type { KnownCommits } from './known-commits.ts';
import { sequenceOf, subjectOf } from './message.ts';

/**
 * Commits that are read one by one from the end of a stream, before a consumer reads the rest. With replicas, to make a consumer takes as much work as a
 * hundred reads.
 */
const singleReadsMax = 128;

export interface StreamReaderPorts extends DeliveryPorts {
  readonly space: string;
  /** Number of the stream's last commit, 0 for none. */
  readonly lastCommit: (of: StreamName) => Promise<number>;
  readonly commits: KnownCommits;
  readonly closing: AbortSignal;
  readonly metrics: Pick<Metrics, 'commitsRead'> | undefined;
}

/**
 * The port's `read`. It walks back from the last commit of the stream, one by one, and most streams are read then. Only the older part of a long stream comes
 * from a consumer: all servers have to agree on each one, and one for every actor that moves to another node kept them busy for ten seconds.
 */
export function createStreamReader(ports: StreamReaderPorts): EventLog['read'] {
  const { api, stream, space, commits, closing, metrics } = ports;

  return async function* read(of, fromVersion = 0) {
    const last = await ports.lastCommit(of);
    const end = last === 0 ? [] : await walkBack(last, fromVersion);
    const first = end[0];
    if (first === undefined) return;
    const check = createChainCheck(of, fromVersion === 0);
    const checked = (batch: readonly RecordedCommit[]) => {
      for (const commit of batch) check(commit);
      metrics?.commitsRead.inc(batch.length);
      return batch;
    };
    if (first.firstVersion > fromVersion && first.predecessor !== null) {
      for await (const batch of readUpTo(first.commit, of, fromVersion)) yield checked(batch);
    }
    yield checked(end);
  };

  /** The last commits, in order, from the one that holds the version on, but not more than some. */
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

  /** The commits of the stream from the one that holds the version up to number `end`, which is not included. */
  async function* readUpTo(end: number, of: StreamName, fromVersion: number): AsyncGenerator<readonly RecordedCommit[]> {
    const from = sequenceOf(fromVersion === 0 ? 1 : await numberOf(of, fromVersion, end));
    const subject = subjectOf(space, of);
    for await (const messages of deliver(ports, { from, subject, signal: closing, patienceMs: replyTimeoutMs })) {
      const batch = messages.filter(({ sequence }) => sequence < sequenceOf(end)).map(commits.decode);
      if (batch.length > 0) yield batch;
      if (batch.length < messages.length) return;
    }
    throw new LogUnavailable('the log is closed');
  }

  /** Number of the commit that holds the version, found by halves: numbers rise with versions. `end`: a commit of a higher version. */
  async function numberOf(of: StreamName, version: number, end: number): Promise<number> {
    let [low, high] = [1, end];
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      const message = await orUnavailable(api.nextMessage(stream, subjectOf(space, of), sequenceOf(middle)));
      const commit = message && commits.decode(message);
      if (commit === undefined || commit.firstVersion > version) high = middle;
      else low = commit.commit;
    }
    return low;
  }
}
