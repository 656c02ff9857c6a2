import type { UserId } from '../../../../events/ids.ts';

/** A reason to keep deleted content. */
export interface Hold {
  readonly kind: 'open-report' | 'open-appeal' | 'appeal-period';
  /** The id of the report or the moderation decision. */
  readonly id: string;
  /** The owner of the content. */
  readonly userId: UserId;
  /** The post or direct message. It is absent if the hold concerns the account. */
  readonly postId?: string;
  /** The end of an appeal period, in milliseconds since the epoch. It is absent while an indefinite limit or suspension applies. */
  readonly until?: number;
}
