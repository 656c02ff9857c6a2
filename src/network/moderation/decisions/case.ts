import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';

/** What reports and decisions are about: a post or message of a user, or the account as a whole. */
export interface Case {
  readonly userId: UserId;
  readonly postId: PostId | null;
}
