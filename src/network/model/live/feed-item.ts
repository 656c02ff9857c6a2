import type { Position } from '../../../events/position.ts';
import type { LiveItem } from '../../../gateway/live/live-stream.ts';

/** The changes in a batch of events that may affect queued items. */
export interface Invalidations {
  /**
   * Whether a change happened after `position`. The keys are `(postId)` for a deletion, `('text', postId)` for an edit, `(postId, userId)`
   * for an undone repost, `('like', postId, userId)` for an undone like, `(userId, otherId)` for a relationship, and `(userId)` for an
   * account's state.
   */
  since(position: Position, ...ids: readonly string[]): boolean;
}

/** An item that the live feed delivers. It has a property for each field of the Subscription type that can return it. */
export interface FeedItem extends LiveItem {
  /** The position of the event that caused it. */
  readonly position: Position;
  /** Called while the item is queued for a slow subscriber. */
  invalidate?(changes: Invalidations): void;
}
