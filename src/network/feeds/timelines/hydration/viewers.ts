import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { ViewerSet } from '../../../model/ports/hydration.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { AccountDeletions } from './deletions.ts';
import type { LikeEvent } from './like-emojis.ts';
import { RowCache } from './row-cache.ts';
import { depths, readViewers, type ViewerRow } from './viewer-row.ts';

const viewersBytesMax = 16 * 1024 ** 2;

/** A changed id takes over twice the memory of one that was read, so a row is read again after this many changes to one set. */
export const changesMax = 1_000;

/** The part of the hydration cache that has one row for each viewer. The first page of a visit reads it, and events keep it current. */
export class ViewerCache {
  readonly #rows: RowCache<UserId, ViewerRow>;
  /** For the rows that are about to be read again. */
  readonly #neededDepths = new Map<UserId, number>();

  constructor(database: Queryable, deletions: AccountDeletions) {
    this.#rows = new RowCache(
      (ids) => readViewers(database, ids, (id) => this.#takeDepth(id)),
      deletions,
      viewersBytesMax,
      (row) => row!.bytes,
    );
  }

  /** Call it once per request. If an earlier request has needed more than the row has, it reads a larger one. */
  get(id: UserId): MaybePromise<ViewerRow> {
    const depth = this.#rows.peek(id)?.neededDepth;
    if (depth !== undefined) {
      this.#neededDepths.set(id, depth);
      this.#rows.invalidate(id);
    }
    return this.#rows.get(id) as MaybePromise<ViewerRow>;
  }

  /**
   * The emoji of the user's like just before the event at `place`, which `apply` must not have seen yet. Null without a like, and undefined
   * if that is unknown. Never queries the database.
   */
  emojiBefore(user: UserId, post: PostId, place: number): string | null | undefined {
    const row = this.#rows.peek(user);
    return row && row.upTo < place ? row.peekEmoji(post) : undefined;
  }

  apply(event: DomainEvent, user: UserId, place: number): void {
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- other events change no set, or discard the whole hydration cache
    switch (event.type) {
      case 'PostLiked':
      case 'PostUnliked':
        this.#changeEmoji(user, place, event);
        return this.#change(user, place, 'liked', event.postId, event.type === 'PostLiked');
      case 'PostReposted':
      case 'RepostUndone':
        return this.#change(user, place, 'reposted', event.postId, event.type === 'PostReposted');
      case 'PostBookmarked':
      case 'BookmarkRemoved':
        return this.#change(user, place, 'bookmarked', event.postId, event.type === 'PostBookmarked');
      case 'PostPinned':
      case 'PostUnpinned':
        return this.#change(user, place, 'pinned', event.postId, event.type === 'PostPinned');
      case 'ThreadFollowed':
      case 'ThreadUnfollowed':
        return this.#change(user, place, 'followedThreads', event.threadId, event.type === 'ThreadFollowed');
      case 'ThreadLeft':
      case 'ThreadRejoined':
        return this.#change(user, place, 'mutedThreads', event.postId, event.type === 'ThreadLeft');
      case 'UserFollowed':
      case 'UserUnfollowed':
        return this.#change(user, place, 'possiblyRequested', event.followeeId, event.type === 'UserFollowed');
      case 'PostCreated':
        // Writing in a channel follows the thread, which the event does not name.
        if (event.details?.channel) this.#rows.invalidate(user);
    }
  }

  #change(user: UserId, place: number, name: ViewerSet, id: string, isMember: boolean): void {
    const row = this.#rows.peek(user);
    // A row that is being read may or may not include the event.
    if (!row || row.sets[name].changeCount >= changesMax) return this.#rows.invalidate(user);
    if (row.upTo >= place) return;
    row.sets[name].set(id, isMember);
    this.#rows.replace(user, row);
  }

  #changeEmoji(user: UserId, place: number, event: LikeEvent): void {
    const row = this.#rows.peek(user);
    if (row && row.upTo < place) row.emojis.apply(event);
  }

  #takeDepth(id: UserId): number {
    const depth = this.#neededDepths.get(id) ?? depths[0];
    this.#neededDepths.delete(id);
    return depth;
  }
}
