import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isInAppealPeriod } from '../decisions/appeal-period.ts';
import { isStrike, type DecisionId, type Measure } from '../decisions/events.ts';

export interface RecordEntry {
  /** The entry's log position. */
  readonly id: string;
  readonly at: number;
  readonly kind: string;
  readonly userId: UserId;
  readonly handle: Handle;
  readonly userDeleted: boolean;
  readonly by: Handle | null;
  readonly decisionId: DecisionId | null;
  readonly postId: PostId | null;
  readonly measures: readonly Measure[];
  readonly rule: string;
  readonly words: string;
  readonly until: number | null;
  readonly people: number | null;
  readonly appeal: 'OPEN' | 'GRANTED' | 'DECLINED' | null;
  /** True for a command-line suspension that has ended. */
  readonly isLifted: boolean;
  /** True while the account is limited or suspended because of this decision. */
  readonly isInEffect: boolean;
}

export function isAppealable(entry: RecordEntry, now: number): boolean {
  return isUncontestedStrike(entry) && !entry.userDeleted && isInAppealPeriod(entry, now);
}

/** Whether the decision counts against the user. */
export function countsAsStrike(entry: RecordEntry): boolean {
  return isUncontestedStrike(entry) || entry.appeal === 'OPEN' || entry.appeal === 'DECLINED';
}

export function isUncontestedStrike({ decisionId, measures, appeal, isLifted }: RecordEntry): boolean {
  return decisionId !== null && isStrike(measures) && appeal === null && !isLifted;
}
