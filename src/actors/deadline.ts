import type { Clock } from '../platform/clock.ts';

// Every attempt to send a command has a deadline, which is expressed in the receiver's clocks.
//
// Deadlines are needed because rejections are not recorded. If one attempt is lost and the next is rejected, the sender must be sure that
// the lost attempt cannot still be executed. That attempt may be sitting in the socket of a suspended node that later resumes. Only the
// receiver can discard it, and the clocks of two nodes may differ by minutes.
//
// The sender therefore converts the deadline using the clock readings in the receiver's heartbeats. A delayed heartbeat makes the deadline
// earlier, never later. So when an attempt expires at the sender, it has also expired at the receiver, however long it spent in transit, in
// a mailbox or in a suspended process.
//
// The actor checks the deadline after reading its stream, immediately before appending. It is safe for the append itself to arrive later.
// Suppose that it was decided at stream version v. A retry decided at version v would reach the same decision, so it would not be rejected.
// A retry that was rejected must have seen a later version, and then the late append fails its version check.
//
// This assumes that clock rates differ by at most 0.1% (`commandDriftMs`), and that at least one of the receiver's clocks accounts for time
// spent suspended. The monotonic clock keeps running while a process is stopped, and the wall clock is corrected after the machine sleeps.

/** The margin for clock drift between two nodes (0.1%), covering one attempt plus the time since the last heartbeat. */
export const commandDriftMs = 10;

/** A point in time on both of the receiver's clocks. The attempt expires when either clock passes it. */
export interface Deadline {
  readonly monotonicMs: number;
  /** Milliseconds since the epoch. */
  readonly wallMs: number;
}

export function hasExpired(deadline: Deadline, clock: Clock): boolean {
  return clock.monotonicMs() > deadline.monotonicMs || clock.now() > deadline.wallMs;
}

export function readClocks(clock: Clock): Deadline {
  return { monotonicMs: clock.monotonicMs(), wallMs: clock.now() };
}
