import assert from 'node:assert/strict';
import type { Clock } from '../../platform/clock.ts';
import { recordedCommitOf } from '../codec.ts';
import { WrongExpectedVersion } from '../event-log.ts';
import { assertSize, assertWellFormed, headAfter } from '../stream-chain.ts';
import type { EventLog } from '../event-log.ts';
import type { LogId } from '../ids.ts';
import type { JetStreamApi } from './api.ts';
import { appendFailure } from './append-failure.ts';
import { expectingLast, lastSequenceIn } from './fence.ts';
import type { KnownCommits } from './known-commits.ts';
import { commitOf, encodeMessage, sequenceOf, subjectOf } from './message.ts';
import type { EventTypes } from '../event-types.ts';

export interface AppendPorts {
  readonly eventTypes: EventTypes;
  readonly api: JetStreamApi;
  readonly space: string;
  readonly logId: LogId;
  readonly commits: KnownCommits;
  readonly clock: Pick<Clock, 'sleep'>;
  /** How many copies the log has now. */
  readonly replicas: () => number;
}

/** A server with replicas may call a subject busy just after it has confirmed the last append. That need not be a rival. */
const busyPausesMs = [1, 4, 16, 64, 256];

/** The port's `append`. The server checks the last sequence of the subject; whether that is what the writer expects is checked here. */
export function createAppend({ api, space, logId, commits, clock, replicas, eventTypes }: AppendPorts): EventLog['append'] {
  async function publish(...message: Parameters<JetStreamApi['publish']>): Promise<number> {
    for (const pauseMs of busyPausesMs) {
      try {
        return await api.publish(...message);
      } catch (error) {
        if (lastSequenceIn(error) !== 'busy') throw error;
      }
      await clock.sleep(pauseMs);
    }
    return api.publish(...message);
  }

  return async (stream, expected, commit) => {
    assertWellFormed(stream, commit);
    assert(/^[\w-]+$/.test(stream), `${stream} is no name of a stream`);
    const before = expected === 'no-stream' ? undefined : expected;
    if (before && (before.position.logId !== logId || !(await commits.isHead(stream, before)))) throw new WrongExpectedVersion(stream);
    const unnumbered = recordedCommitOf(0, stream, before, commit, eventTypes);
    const body = encodeMessage(unnumbered, eventTypes);
    assertSize(stream, body.length);
    const last = before ? sequenceOf(before.position.commit) : 0;
    try {
      const sequence = await publish(subjectOf(space, stream), body, expectingLast(last));
      const head = headAfter(logId, { ...unnumbered, commit: commitOf(sequence) });
      commits.remember(stream, head);
      return head;
    } catch (error) {
      throw appendFailure(error, stream, last, replicas());
    }
  };
}
