import { limits } from '../../../config/limits.ts';

export interface DecisionTimes {
  /** When the decision was made. Times are in milliseconds since the epoch. */
  readonly at: number;
  /** When its limit or suspension ends. */
  readonly until: number | null;
  /** True while the account is limited or suspended because of this decision. */
  readonly isInEffect: boolean;
}

const dayMs = 24 * 60 * 60 * 1000;

/**
 * Returns the time from which a decision can no longer be appealed, or null if there is none. A limit or suspension can be appealed for as
 * long as it applies, because a user may learn of it only at their next login.
 */
export function appealDeadline({ at, until, isInEffect }: DecisionTimes): number | null {
  const deadline = at + limits.appealDays * dayMs;
  if (!isInEffect) return deadline;
  return until === null ? null : Math.max(deadline, until);
}

export function isInAppealPeriod(decision: DecisionTimes, now: number): boolean {
  return now < (appealDeadline(decision) ?? Infinity);
}
