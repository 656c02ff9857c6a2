import { headers } from 'nats';
import type { MsgHdrs } from 'nats';
import { JetStreamError } from './api.ts';
import { aboutSequence } from './message.ts';

/** The server takes the message only if the last one on its subject has this sequence; 0 for none. */
export function expectingLast(sequence: number): MsgHdrs {
  const fence = headers();
  fence.set('Nats-Expected-Last-Subject-Sequence', String(sequence));
  return fence;
}

/**
 * No stream of ours can end with it, since the first message of all says which log it is. So a message that expects it is refused, and the refusal names the
 * true end. Not a number beyond the end: nats-server 2.10 would first wait until all replicas have written it down.
 */
export const neverLast = aboutSequence;

const codes = { wrongLast: 10_071, busySubject: 10_164 };

/** The last sequence on the subject, if the server refuses because of it; 'busy' while another append to the subject is under way. */
export function lastSequenceIn(error: unknown): number | 'busy' | undefined {
  if (!(error instanceof JetStreamError)) return undefined;
  if (error.errorCode === codes.busySubject) return 'busy';
  const last = error.errorCode === codes.wrongLast ? /(\d+)$/.exec(error.message)?.[1] : undefined;
  return last === undefined ? undefined : Number(last);
}
