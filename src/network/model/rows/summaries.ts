import type { PostId } from '../values/post-id.ts';
import type { ViewerReactions } from './viewer-state.ts';

/** The account fields that Mastodon apps need in addition to `UserRow`. */
export interface AccountSummary {
  readonly place: string;
  readonly locked: boolean;
  readonly moderator: boolean;
  readonly discoverable: boolean;
  readonly indexable: boolean;
  readonly posted_at: number | null;
}

/** The viewer's state for a post, and the post's quote count. */
export interface PostSummary extends ViewerReactions {
  readonly pinned: boolean;
  /** The viewer has left the post's thread. */
  readonly muted: boolean;
  readonly quotes: number;
}

/** What every viewer of a post may learn about its thread. */
export interface ThreadIdentity {
  readonly threadId: PostId;
  readonly isLocked: boolean;
}

/** The thread of a post, as one viewer sees it. */
export interface ThreadSummary {
  readonly threadId: PostId;
  /** For a viewer who cannot read the thread, only the post's direct replies. */
  readonly replyCount: number;
  /** Also true if the first post was deleted. */
  readonly mayBeInChannel: boolean;
}
