import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isInAppealPeriod } from '../decisions/appeal-period.ts';
import { isStrike, type DecisionId, type AnyMeasure } from '../decisions/events.ts';

export interface RecordEntry {
  /** The entry's log position. */
  readonly id: string;
  readonly at: number;
  readonly kind: string;
  /** A user or a channel. */
  readonly userId: UserId;
  /** Empty for a channel. */
  readonly handle: Handle;
  readonly userDeleted: boolean;
  readonly by: Handle | null;
  readonly byServerKey: boolean;
  readonly decisionId: DecisionId | null;
  readonly postId: PostId | null;
  readonly measures: readonly AnyMeasure[];
  readonly rule: string;
  readonly words: string;
  readonly until: number | null;
  readonly people: number | null;
  readonly appeal: 'OPEN' | 'GRANTED' | 'DECLINED' | null;
  /** True for a command-line suspension that has ended. */
  readonly isLifted: boolean;
  /** True while the account is limited or suspended because of this decision. */
  readonly isInEffect: boolean;
  /** The member whom the decision made the channel's manager. */
  readonly manager: Handle | null;
  /** The viewer manages the entry's channel, or did at its time. */
  readonly concernsViewer: boolean;
  /** The viewer is told about the entry's channel, but can no longer act for it. */
  readonly isFormerManager: boolean;
}

export function isAppealable(entry: RecordEntry, now: number): boolean {
  return isUncontestedStrike(entry) && !entry.userDeleted && !entry.isFormerManager && isInAppealPeriod(entry, now);
}

/** Whether the decision counts against the user. */
export function countsAsStrike(entry: RecordEntry): boolean {
  return isUncontestedStrike(entry) || entry.appeal === 'OPEN' || entry.appeal === 'DECLINED';
}

export function isUncontestedStrike({ decisionId, measures, appeal, isLifted }: RecordEntry): boolean {
  return decisionId !== null && isStrike(measures) && appeal === null && !isLifted;
}
