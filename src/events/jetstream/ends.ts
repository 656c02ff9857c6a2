import type { Clock } from '../../platform/clock.ts';
import { LogCorrupt, LogEndLost } from '../event-log.ts';
import type { EventLog, ExpectedVersion } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import { lastPositionOf } from '../position.ts';
import { orUnavailable, unavailable } from './api.ts';
import type { JetStreamApi } from './api.ts';
import { expectingLast, lastSequenceIn, neverLast } from './fence.ts';
import type { KnownCommits } from './known-commits.ts';
import { leaderTimeoutMs } from './leadership.ts';
import type { Leadership } from './leadership.ts';
import { aboutSequence, commitOf, natsStreamOf, sequenceOf, subjectOf } from './message.ts';

/** Pause before a stream is asked for its end again while an append to it is under way. */
const busyPauseMs = 5;

/** How often any replica is asked for a message that should be there, before the leader is: there may be none for some seconds, and one replica may be behind. */
const replicaTriesMax = 10;

export interface EndsPorts {
  readonly api: JetStreamApi;
  readonly space: string;
  readonly logId: LogId;
  readonly commits: KnownCommits;
  readonly leadership: Leadership;
  readonly clock: Clock;
  /** @throws {LogUnavailable} */
  readonly assertOpen: () => void;
}

/** Where the log ends, and where its streams do. All @throws {LogUnavailable} */
export function createEnds({ api, space, logId, commits, leadership, clock, assertOpen }: EndsPorts) {
  /**
   * Number of the last commit of a stream, 0 for none. The server is asked with an append that it must refuse: so the answer comes from where it checks
   * appends to the stream.
   */
  async function lastCommit(of: StreamName): Promise<number> {
    assertOpen();
    const giveUpAt = clock.monotonicMs() + leaderTimeoutMs;
    for (;;) {
      const refusal = await api.probe(subjectOf(space, of), expectingLast(neverLast));
      const last = lastSequenceIn(refusal);
      if (typeof last === 'number') return last === 0 ? 0 : commitOf(last);
      if (last !== 'busy' || clock.monotonicMs() > giveUpAt) throw unavailable(refusal);
      await clock.sleep(busyPauseMs);
    }
  }

  async function head(of: StreamName, { allowStale = false } = {}): Promise<ExpectedVersion> {
    for (;;) {
      const validUntil = allowStale ? Infinity : await orUnavailable(leadership.confirm());
      const last = await lastCommit(of);
      if (clock.monotonicMs() > validUntil) continue;
      return last === 0 ? 'no-stream' : commits.headAt(last);
    }
  }

  async function tail(): ReturnType<EventLog['tail']> {
    assertOpen();
    const message = await orUnavailable(api.lastMessage(natsStreamOf(space)));
    if (message === undefined || message.sequence === aboutSequence) return undefined;
    try {
      const last = commits.decode(message);
      return { position: lastPositionOf(logId, last), time: last.time };
    } catch (cause) {
      if (!(cause instanceof LogCorrupt)) throw cause;
      return { position: { logId, commit: commitOf(message.sequence), index: 0 }, time: message.storedAt ?? clock.now() };
    }
  }

  /** The log may lose its end while somebody reads it. Only a leader that surely leads may say so. @throws {LogEndLost} */
  async function assertReached(commit: number): Promise<void> {
    if ((await orUnavailable(api.messageAt(natsStreamOf(space), sequenceOf(commit)))) !== undefined) return;
    await orUnavailable(leadership.confirm());
    const last = (await tail())?.position.commit ?? 0;
    if (commit > last) throw new LogEndLost(commit, last);
  }

  /**
   * For a reader that goes on after a loss: is the message that it has read last still there? `data`: what it was, if that is known.
   * @throws {LogEndLost} @throws {LogCorrupt} when another commit has its number.
   */
  async function assertSame(sequence: number, data: Uint8Array | undefined): Promise<void> {
    for (let tries = 0; tries < replicaTriesMax; tries++) {
      const found = await orUnavailable(api.messageAnywhere(natsStreamOf(space), sequence));
      if (found === undefined) await clock.sleep(busyPauseMs);
      else if (data === undefined || Buffer.compare(found.data, data) === 0) return;
      else
        throw new LogCorrupt(
          `commit ${commitOf(sequence)} is not the one that was read before: the log has lost its end, and went on without it`,
        );
    }
    await assertReached(commitOf(sequence));
  }

  return { lastCommit, head, tail, assertReached, assertSame };
}
