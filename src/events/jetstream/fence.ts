import { headers, type MsgHdrs } from 'nats';
import { JetStreamError } from './api.ts';
import { descriptorSequence } from './message.ts';

/** Headers for a conditional publish, which succeeds only if the subject's last message has this sequence (0 for an empty subject). */
export function expectingLast(sequence: number): MsgHdrs {
  const fence = headers();
  fence.set('Nats-Expected-Last-Subject-Sequence', String(sequence));
  return fence;
}

/** Headers for a publish that succeeds only if the message gets this sequence in the NATS stream. */
export function expectingSequence(sequence: number): MsgHdrs {
  const fence = headers();
  fence.set('Nats-Expected-Last-Sequence', String(sequence - 1));
  return fence;
}

/**
 * A sequence that can never be the head of an event stream, because it belongs to the log's descriptor. A publish that expects it always
 * fails, and the error reveals the actual head.
 * A sequence past the end would be slower: nats-server 2.10 would first wait for all replicas to record the message.
 */
export const impossibleLastSequence = descriptorSequence;

const codes = { wrongLast: 10_071, busySubject: 10_164 };

/** Extracts the subject's actual last sequence from a failed conditional publish. Returns 'busy' if another append to it is in flight. */
export function lastSequenceIn(error: unknown): number | 'busy' | undefined {
  if (!(error instanceof JetStreamError)) return undefined;
  if (error.errorCode === codes.busySubject) return 'busy';
  const last = error.errorCode === codes.wrongLast ? /(\d+)$/.exec(error.message)?.[1] : undefined;
  return last === undefined ? undefined : Number(last);
}
