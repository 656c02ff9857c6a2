import type { PostId } from '../values/post-id.ts';
import type { UserId } from '../../../events/ids.ts';
import type { ViewerMarks, Relation, PostLookup } from '../rows/viewer-state.ts';
import type { PostRow } from '../rows/post-row.ts';
import type { UserRow } from '../rows/user-row.ts';
import type { Positions } from '../../../projections/runner/checkpoints.ts';

/** The reads that most features need. Each lookup returns one result per key, in the same order. */
export interface ReadModel extends Positions {
  /** Null for a missing or inactive account. */
  readonly usersById: (ids: readonly UserId[]) => Promise<(UserRow | null)[]>;
  /** Null for a post that is missing, or that its viewer may not see. */
  readonly postsById: (lookups: readonly PostLookup[]) => Promise<(PostRow | null)[]>;
  readonly relations: (viewer: UserId | null, others: readonly UserId[]) => Promise<Relation[]>;
  readonly reactions: (viewer: UserId, posts: readonly PostId[]) => Promise<ViewerMarks[]>;
}
