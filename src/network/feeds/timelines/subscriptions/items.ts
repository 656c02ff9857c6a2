import type { PostId } from '../../../model/post-id.ts';
import type { UserId } from '../../../../events/ids.ts';
import { placeOf, positionOf } from '../../../../events/position.ts';
import type { Position } from '../../../../events/position.ts';
import { formatCursor } from '../../../../gateway/connections.ts';
import { notificationEdge } from '../../notifications/queries.ts';
import type { GoneEntry } from './queries.ts';
import type { NotificationRow } from '../../notifications/queries.ts';
import { OnceEdge } from '../../../model/edges.ts';
import type { FeedItem, Invalidations } from '../../../model/live/feed-item.ts';

// What is pushed besides posts: notifications, and what else changes a home.

/** What an event may tell one user. Whether it does, the read model says: by the rules of the list of notifications. */
export class NotificationItem implements FeedItem {
  readonly recipient: UserId;
  readonly actorId: UserId;
  /** Null for a follow. */
  readonly postId: PostId | null;
  readonly position: Position;
  #row: NotificationRow | null | undefined;
  /** How often something was taken back that may concern it. What was read before that does not count. */
  #changes = 0;
  #edge: OnceEdge<NotificationRow> | undefined;

  constructor(recipient: UserId, actorId: UserId, postId: PostId | null, position: Position) {
    this.recipient = recipient;
    this.actorId = actorId;
    this.postId = postId;
    this.position = position;
  }

  static of(row: NotificationRow): NotificationItem {
    const entry = new NotificationItem(row.recipient, row.actor.id, row.postId, row.position);
    entry.#row = row;
    return entry;
  }

  get loaded(): boolean {
    return this.#row !== undefined;
  }

  get gone(): boolean {
    return this.#row === null;
  }

  /** Call it before a row is read. The function that it returns takes the row; null: nobody is told. */
  reading(): (row: NotificationRow | null) => void {
    const changes = this.#changes;
    return (row) => {
      if (changes === this.#changes) this.#row = row;
    };
  }

  /** It may be hidden or undone, or not any more: it is read again. */
  invalidate(invalidations: Invalidations): void {
    const { position, recipient, actorId, postId } = this;
    const isConcerned =
      invalidations.since(position, actorId) ||
      invalidations.since(position, actorId, recipient) ||
      invalidations.since(position, recipient, actorId) ||
      (postId !== null && invalidations.since(position, 'text', postId)) ||
      (postId !== null &&
        (invalidations.since(position, postId) ||
          invalidations.since(position, postId, actorId) ||
          invalidations.since(position, 'like', postId, actorId)));
    if (!isConcerned) return;
    this.#changes += 1;
    this.#row = undefined;
  }

  /** Field of the Subscription type in schema.graphql. */
  get notifications(): OnceEdge<NotificationRow> | null {
    return this.#row ? (this.#edge ??= new OnceEdge(notificationEdge(this.#row))) : null;
  }
}

/** An entry went. */
export class Removal implements FeedItem {
  readonly loaded = true;
  readonly gone = false;
  readonly position: Position;
  readonly entry: GoneEntry;
  readonly #resumeSince: Position;

  constructor(entry: GoneEntry, resumeSince: Position) {
    this.position = entry.endedAt;
    this.entry = entry;
    this.#resumeSince = resumeSince;
  }

  get homeTimelineChanges() {
    const { postId, position } = this.entry;
    return { __typename: 'PostRemoved', id: postId, cursor: formatCursor('home', position, postId), position: this.#resumeSince };
  }
}

/**
 * In the order in which they went. A post that is deleted takes its reposts with it: only the last of them names the place of that event, so that a client
 * which is cut off in between gets all of them again.
 */
export function removalsOf(entries: readonly GoneEntry[]): Removal[] {
  const sorted = entries.toSorted((a, b) => Number(placeOf(a.endedAt) - placeOf(b.endedAt) || placeOf(a.position) - placeOf(b.position)));
  return sorted.map((entry, index) => {
    const next = sorted[index + 1];
    const place = placeOf(entry.endedAt);
    const isLast = next === undefined || placeOf(next.endedAt) !== place;
    return new Removal(entry, isLast ? entry.endedAt : positionOf(entry.endedAt.logId, place - 1n));
  });
}

/** What the viewer sees has changed in more than single entries. */
export class Reset implements FeedItem {
  readonly loaded = true;
  readonly gone = false;
  readonly position: Position;
  readonly homeTimelineChanges: { readonly __typename: 'TimelineReset'; readonly position: Position };

  constructor(position: Position) {
    this.position = position;
    this.homeTimelineChanges = { __typename: 'TimelineReset', position };
  }
}
