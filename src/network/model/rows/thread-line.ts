import type { PostId } from '../values/post-id.ts';

/** One row of a thread view, from the viewer's perspective. A deleted or unknown post also has a line, which serves as a placeholder. */
export interface ThreadLine {
  readonly id: PostId;
  readonly parentId: PostId | null;
  readonly deleted: boolean;
  /** The viewer is not in the post's audience, or its author is inactive, muted or blocked. A channel's managers ignore the last two. */
  readonly unwanted: boolean;
  readonly hidden: boolean;
  readonly viewerMayHide: boolean;
  readonly viewerMayUnhide: boolean;
}
