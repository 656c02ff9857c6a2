import assert from 'node:assert/strict';
import type { Clock } from '../../platform/clock.ts';
import { toRecordedCommit } from '../codec.ts';
import { WrongExpectedVersion, type EventLog } from '../event-log.ts';
import { assertSize, assertWellFormed, headAfter } from '../stream-chain.ts';
import type { LogId } from '../ids.ts';
import type { JetStreamApi } from './api.ts';
import { toAppendError } from './append-failure.ts';
import { expectingLast, lastSequenceIn } from './fence.ts';
import type { KnownCommits } from './known-commits.ts';
import { commitOf, encodeMessage, sequenceOf, subjectOf } from './message.ts';
import type { EventTypes } from '../event-types.ts';

export interface AppendPorts {
  readonly eventTypes: EventTypes;
  readonly api: JetStreamApi;
  readonly space: string;
  readonly edition: number;
  readonly logId: LogId;
  readonly commits: KnownCommits;
  readonly clock: Pick<Clock, 'sleep'>;
  /** Returns the log's current replica count. */
  readonly replicas: () => number;
}

/** A replicated server may report a subject as busy just after acknowledging the previous append. This need not be a conflict, so retry. */
const busyPausesMs = [1, 4, 16, 64, 256];

/**
 * Implements `EventLog.append`. The server checks the subject's last sequence number, and this checks that it matches the expected head.
 */
export function createAppend({ api, space, edition, logId, commits, clock, replicas, eventTypes }: AppendPorts): EventLog['append'] {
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
    assert(/^[\w-]+$/.test(stream), `${stream} is not a valid stream name`);
    const before = expected === 'no-stream' ? undefined : expected;
    if (before && (before.position.logId !== logId || !(await commits.isHead(stream, before)))) throw new WrongExpectedVersion(stream);
    const unnumbered = toRecordedCommit(0, stream, before, commit, eventTypes);
    const body = encodeMessage(unnumbered, eventTypes);
    assertSize(stream, body.length);
    const last = before ? sequenceOf(before.position.commit) : 0;
    try {
      const sequence = await publish(subjectOf(space, stream, edition), body, expectingLast(last));
      const head = headAfter(logId, { ...unnumbered, commit: commitOf(sequence) });
      commits.remember(stream, head);
      return head;
    } catch (error) {
      throw toAppendError(error, stream, last, replicas());
    }
  };
}
