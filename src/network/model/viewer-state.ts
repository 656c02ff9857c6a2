import type { PostId } from './post-id.ts';
import type { UserId } from '../../events/ids.ts';

/** How one user stands to another. */
export interface Relation {
  readonly follows: boolean;
  readonly followedBy: boolean;
  readonly blocks: boolean;
  readonly blockedBy: boolean;
  readonly mutes: boolean;
  readonly requested: boolean;
  readonly requestedBy: boolean;
  /** The other one has to be asked, by whoever wants to follow. */
  readonly locked: boolean;
}

/** What a user did with a post. */
export interface Marks {
  readonly liked: boolean;
  readonly reposted: boolean;
  readonly bookmarked: boolean;
}

/** `viewer`: who looks, null for nobody. */
export interface WantedPost {
  readonly id: PostId;
  readonly viewer: UserId | null;
}
