import type { DomainEvent } from '../../../../events/event-types.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { PublicCandidate } from '../../../model/rows/candidate-facts.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { AccountDeletions } from '../../timelines/hydration/deletions.ts';
import { RowCache } from '../../timelines/hydration/row-cache.ts';
import type { TimelineIndex } from '../../timelines/memory/timeline-index.ts';
import { readPublicCandidates } from './queries.ts';

const bytesMax = 8 * 1024 ** 2;
const bytesOfRow = 150;

/**
 * The part of the hydration cache that has what a ranking needs to know about each public post, which is the same for all viewers. It only
 * decides the order of a feed: every page checks its posts in PostgreSQL.
 */
export class CandidateCache {
  readonly #rows: RowCache<PostId, PublicCandidate>;
  readonly #index: TimelineIndex;

  constructor(database: Queryable, index: TimelineIndex, deletions: AccountDeletions) {
    const bytesOf = (row: PublicCandidate | null) => bytesOfRow + (row?.topics?.length ?? 0);
    this.#rows = new RowCache((ids) => readPublicCandidates(database, ids), deletions, bytesMax, bytesOf);
    this.#index = index;
  }

  get(id: PostId): MaybePromise<PublicCandidate | null> {
    return this.#rows.get(id);
  }

  /** Call it before the index applies the event. */
  apply(event: DomainEvent): void {
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- other events change no row, or discard the whole hydration cache
    switch (event.type) {
      case 'PostLiked':
      case 'PostUnliked':
      case 'PostReposted':
      case 'RepostUndone':
      case 'PostEdited':
        return this.#rows.invalidate(event.postId);
      case 'PostCreated':
        return this.#rows.invalidate(event.postId, ...(event.inReplyTo ? [event.inReplyTo.postId] : []));
      case 'PostDeleted':
      case 'ReplyDetached':
      case 'AnswerHidden':
      case 'AnswerUnhidden':
        return this.#invalidateWithParent(event.postId);
      // These change whose reactions count, or whose posts may be recommended.
      case 'AccountLimited':
      case 'AccountUnlimited':
      case 'AccountSuspended':
      case 'AccountRestored':
      case 'AccountLocked':
      case 'AccountUnlocked':
      case 'PrivacyChosen':
      case 'TrendModerated':
        return this.#rows.invalidateAll();
    }
  }

  #invalidateWithParent(id: PostId): void {
    const row = this.#index.entries.find(id)?.row;
    if (row === undefined) this.#rows.invalidateAll();
    else this.#rows.invalidate(id, ...(row.inReplyTo ? [row.inReplyTo] : []));
  }
}
