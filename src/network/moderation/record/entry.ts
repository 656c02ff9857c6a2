import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import { isStrike } from '../decisions/events.ts';
import type { DecisionId, Measure } from '../decisions/events.ts';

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
}

export function isAppealable({ decisionId, measures, appeal, isLifted }: RecordEntry): boolean {
  return decisionId !== null && isStrike(measures) && appeal === null && !isLifted;
}
