import type { PostId } from '../../../model/values/post-id.ts';
import type { UserId } from '../../../../events/ids.ts';
import { formatPosition, packPosition, unpackPosition, type Position } from '../../../../events/position.ts';
import { formatCursor } from '../../../../gateway/cursors.ts';
import { notificationEdge, type NotificationKind, type NotificationRow } from '../../notifications/notification.ts';
import type { RemovedEntry } from './queries.ts';
import { MemoizedEdge } from '../../../model/rows/edges.ts';
import type { FeedItem, Invalidations } from '../../../model/live/feed-item.ts';

// The items other than posts: notifications, and changes to a home timeline.

/** A candidate notification for one user. Loading it applies the same rules as the list of notifications. */
export class NotificationItem implements FeedItem {
  readonly recipient: UserId;
  readonly actorId: UserId;
  /** Null for a follow. */
  readonly postId: PostId | null;
  readonly position: Position;
  /** The same event can be another kind of notification for a subscriber who has asked for `THREAD`. */
  readonly groupThreads: boolean;
  #row: NotificationRow | null | undefined;
  /** Counts invalidations, so that the result of an earlier query is ignored. */
  #changes = 0;
  #edge: MemoizedEdge<NotificationRow> | undefined;

  constructor(recipient: UserId, actorId: UserId, postId: PostId | null, position: Position, groupThreads: boolean) {
    this.groupThreads = groupThreads;
    this.recipient = recipient;
    this.actorId = actorId;
    this.postId = postId;
    this.position = position;
  }

  static of(row: NotificationRow, kinds: readonly NotificationKind[]): NotificationItem {
    const entry = new NotificationItem(row.recipient, row.actor.id, row.postId, row.position, kinds.includes('THREAD'));
    entry.#row = row;
    return entry;
  }

  get loaded(): boolean {
    return this.#row !== undefined;
  }

  get isRemoved(): boolean {
    return this.#row === null;
  }

  /** Whether it is of a kind that the subscriber has not asked for. */
  isExcludedBy(kinds: readonly NotificationKind[]): boolean {
    const kind = this.#row?.kind;
    return this.groupThreads !== kinds.includes('THREAD') || (kind !== undefined && !kinds.includes(kind));
  }

  /** Call this before the query, and pass the row to the returned function. Null means that there is no notification. */
  startLoading(): (row: NotificationRow | null) => void {
    const changes = this.#changes;
    return (row) => {
      if (changes === this.#changes) this.#row = row;
    };
  }

  /** Reloads this queued notification if a later event may have changed its visibility. */
  invalidate(invalidations: Invalidations): void {
    const { position, recipient, actorId, postId } = this;
    const isAffected =
      invalidations.since(position, actorId) ||
      invalidations.since(position, actorId, recipient) ||
      invalidations.since(position, recipient, actorId) ||
      (postId !== null && invalidations.since(position, 'text', postId)) ||
      (postId !== null &&
        (invalidations.since(position, postId) ||
          invalidations.since(position, postId, actorId) ||
          invalidations.since(position, 'like', postId, actorId)));
    if (!isAffected) return;
    this.#changes += 1;
    this.#row = undefined;
  }

  /** GraphQL resolves the `notifications` subscription field from this property. */
  get notifications(): MemoizedEdge<NotificationRow> | null {
    return this.#row ? (this.#edge ??= new MemoizedEdge(notificationEdge(this.#row))) : null;
  }
}

/** An entry was removed from the timeline. */
export class Removal implements FeedItem {
  readonly loaded = true;
  readonly isRemoved = false;
  readonly position: Position;
  readonly entry: RemovedEntry;
  readonly resumeSince: Position;

  constructor(entry: RemovedEntry, resumeSince: Position) {
    this.position = entry.endedAt;
    this.entry = entry;
    this.resumeSince = resumeSince;
  }

  get homeTimelineChanges() {
    const { postId, position, isSecret } = this.entry;
    if (isSecret) return new Reset(this.resumeSince).homeTimelineChanges;
    return { __typename: 'PostRemoved', id: postId, cursor: formatCursor('home', position, postId), position: this.resumeSince };
  }
}

/**
 * Sorted by the time of removal. Deleting a post also removes its reposts. Only the last of those removals carries the event's position,
 * so a client that disconnects in between receives all of them again.
 */
export function toRemovals(entries: readonly RemovedEntry[]): Removal[] {
  const sorted = entries.toSorted((a, b) =>
    Number(packPosition(a.endedAt) - packPosition(b.endedAt) || packPosition(a.position) - packPosition(b.position)),
  );
  return sorted.map((entry, index) => {
    const next = sorted[index + 1];
    const place = packPosition(entry.endedAt);
    const isLast = next === undefined || packPosition(next.endedAt) !== place;
    return new Removal(entry, isLast ? entry.endedAt : unpackPosition(entry.endedAt.logId, place - 1n));
  });
}

/** Tells the client to reload the timeline, because more than single entries changed. */
export class Reset implements FeedItem {
  readonly loaded = true;
  readonly isRemoved = false;
  readonly position: Position;
  readonly homeTimelineChanges: { readonly __typename: 'TimelineReset'; readonly position: Position };

  constructor(position: Position) {
    this.position = position;
    this.homeTimelineChanges = { __typename: 'TimelineReset', position };
  }
}

export function resumeTokenOf(item: FeedItem): string {
  return formatPosition(item instanceof Removal ? item.resumeSince : item.position);
}
