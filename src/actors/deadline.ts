import type { Clock } from '../platform/clock.ts';

// WHEN A TRY OF A COMMAND IS OVER, and why no clock of the sender says so.
//
// A rejection is not remembered. A sender that lost sight of one try, and hears a rejection to the next, must be sure that the lost try cannot be carried
// out any more. But that try may lie in the socket of a node that stands still, and wake up with it. Only the receiver can refuse it, and the clocks of
// two nodes may be minutes apart.
//
// So a deadline is told in the clocks of the receiver, which its heartbeats carry. A heartbeat that took a while to arrive makes the deadline too early,
// never too late. When the sender's time for a try is over, the try is over at the receiver, too: however long it was on its way, waited in a mailbox, or
// stood still together with the process.
//
// The actor looks at the deadline after it has read its stream, and right before it appends. An append that leaves a little later is harmless. It was
// decided on version v. If the rejection was decided on v, too, both decisions are the same. If it was decided later, the stream is longer, and the append
// fails.
//
// This needs clocks that run at the same speed within one in a thousand (`commandDriftMs`), and one clock of a node that goes on while its process stands
// still. The monotonic clock does when the process was stopped. The clock on the wall is put right after the machine slept.

/** What the clocks of two nodes may drift apart during a try of a command and the time since the last heartbeat: one in a thousand. */
export const commandDriftMs = 10;

/** A moment in both clocks of the node that is asked: past either of them the try is over. */
export interface Deadline {
  readonly monotonicMs: number;
  /** Milliseconds since the epoch. */
  readonly wallMs: number;
}

export function isOver(deadline: Deadline, clock: Clock): boolean {
  return clock.monotonicMs() > deadline.monotonicMs || clock.now() > deadline.wallMs;
}

/** What the clocks of a node show. */
export function clocksOf(clock: Clock): Deadline {
  return { monotonicMs: clock.monotonicMs(), wallMs: clock.now() };
}
