import type { Position } from '../../../events/position.ts';
import type { Pushed } from '../../../gateway/live/live-stream.ts';

/** What events have taken back: posts, reposts, likes, and how users stand to each other. */
export interface Invalidations {
  /**
   * Did that happen after `position`? A post is named by its id, a repost by the post and who reposted it, a like in the same way behind "like", a relation
   * by the two users, an account by its user, and what an edit replaces by the post behind "text".
   */
  since(position: Position, ...ids: readonly string[]): boolean;
}

/** What the live feed pushes. It has a property for each field of the Subscription type that may give it. */
export interface FeedItem extends Pushed {
  /** The event that brings it. */
  readonly position: Position;
  /** Something was taken back while it waited for a slow subscriber. */
  invalidate?(taken: Invalidations): void;
}
