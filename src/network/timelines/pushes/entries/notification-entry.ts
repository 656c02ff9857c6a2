import type { PostId } from '../../../posts/ids.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { NotificationRow } from '../../../read-model.ts';
import { notificationEdge } from '../../../notifications/queries.ts';
import type { FeedItem, TakenBack } from '../../../../gateway/live/pushed.ts';
import { OnceEdge } from './once-edge.ts';

/** What an event may tell one user. Whether it does, the read model says: by the rules of the list of notifications. */
export class NotificationEntry implements FeedItem {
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

  static of(row: NotificationRow): NotificationEntry {
    const entry = new NotificationEntry(row.recipient, row.actor.id, row.postId, row.position);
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
  heed(taken: TakenBack): void {
    const { position, recipient, actorId, postId } = this;
    const isConcerned =
      taken.since(position, actorId) ||
      taken.since(position, actorId, recipient) ||
      taken.since(position, recipient, actorId) ||
      (postId !== null &&
        (taken.since(position, postId) || taken.since(position, postId, actorId) || taken.since(position, 'like', postId, actorId)));
    if (!isConcerned) return;
    this.#changes += 1;
    this.#row = undefined;
  }

  /** Field of the Subscription type in schema.graphql. */
  get notifications(): OnceEdge<NotificationRow> | null {
    return this.#row ? (this.#edge ??= new OnceEdge(notificationEdge(this.#row))) : null;
  }
}
