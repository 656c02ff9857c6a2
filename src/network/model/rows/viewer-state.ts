import type { PostId } from '../values/post-id.ts';
import type { UserId } from '../../../events/ids.ts';

/** The viewer's relationship with another user. */
export interface Relation {
  readonly follows: boolean;
  readonly followedBy: boolean;
  readonly blocks: boolean;
  readonly blockedBy: boolean;
  readonly mutes: boolean;
  readonly requested: boolean;
  readonly requestedBy: boolean;
  /** The other user has a private account, so following them requires approval. */
  readonly locked: boolean;
}

export interface ViewerReactions {
  readonly liked: boolean;
  readonly reposted: boolean;
  readonly bookmarked: boolean;
}

export interface ViewerMarks extends ViewerReactions {
  /** The emoji of the viewer's like, even if the site no longer offers it. Null without a like. */
  readonly emoji: string | null;
}

/** `viewer` is null for an anonymous viewer. */
export interface PostLookup {
  readonly id: PostId;
  readonly viewer: UserId | null;
}
