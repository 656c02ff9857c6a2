import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';

/** The subject of reports and decisions: a user's post or message, or the whole account. */
export interface Case {
  readonly userId: UserId;
  readonly postId: PostId | null;
}
