import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { all, when } from '../../../../platform/maybe-promise.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { readAccountSummaries } from '../../../content/posts/account-summary-queries.ts';
import type { PostId } from '../../../model/post-id.ts';
import type { AccountSummary, PostSummary } from '../../../model/summaries.ts';
import type { ViewerReactions } from '../../../model/viewer-state.ts';
import type { TimelineIndex } from '../memory/timeline-index.ts';
import type { AccountDeletions } from './deletions.ts';
import { readQuoteCounts, readViewerSummaries } from './queries.ts';
import type { QuoteCount, ViewerSummary } from './queries.ts';
import { RowCache } from './row-cache.ts';

/** These rows are small, so this size holds more users than the cache of profiles does. */
const userBytesMax = 6 * 1024 ** 2;

/** The part of the hydration cache that only the Mastodon API reads. It stays empty on a site without apps. */
export class SummaryCache {
  readonly #index: TimelineIndex;
  readonly #accounts: RowCache<UserId, AccountSummary>;
  readonly #viewers: RowCache<UserId, ViewerSummary>;
  readonly #quoteCounts: RowCache<PostId, QuoteCount>;

  constructor(database: Queryable, index: TimelineIndex, deletions: AccountDeletions) {
    this.#index = index;
    this.#accounts = new RowCache((ids) => readAccounts(database, ids), deletions, userBytesMax);
    this.#viewers = new RowCache((ids) => readViewerSummaries(database, ids), deletions, userBytesMax);
    this.#quoteCounts = new RowCache((ids) => readQuoteCounts(database, ids), deletions);
  }

  account(id: UserId): MaybePromise<AccountSummary> {
    return when(this.#accounts.get(id), (summary) => summary!);
  }

  /** Undefined if the reactions are not cached, or if the viewer has left any thread, because the cache does not know a post's thread. */
  post(viewerId: UserId | null, id: PostId, reactions: MaybePromise<ViewerReactions | undefined>): MaybePromise<PostSummary | undefined> {
    return when(all([reactions, viewerId && this.#viewers.get(viewerId), this.#quoteCounts.get(id)]), ([cached, viewer, quotes]) => {
      if (cached === undefined || viewer?.hasLeftThreads) return undefined;
      const { liked, reposted, bookmarked } = cached;
      return { liked, reposted, bookmarked, pinned: viewer?.pins.includes(id) ?? false, muted: false, quotes: quotes?.count ?? 0 };
    });
  }

  apply(event: DomainEvent, user: UserId): void {
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- an unknown event discards the whole hydration cache
    switch (event.type) {
      case 'PostCreated':
        if (event.details?.quote) this.#quoteCounts.invalidate(event.details.quote.postId);
        return this.#accounts.invalidate(user);
      case 'PostDeleted':
        this.#invalidatePostQuotedBy(event.postId);
        return this.#accounts.invalidate(user);
      case 'QuoteRevoked':
        return this.#invalidatePostQuotedBy(event.postId);
      case 'UserRegistered':
      case 'AccountLocked':
        return this.#accounts.invalidate(user);
      case 'PostPinned':
      case 'PostUnpinned':
      case 'ThreadLeft':
      case 'ThreadRejoined':
        return this.#viewers.invalidate(user);
    }
  }

  /** The events name only the quoting post. */
  #invalidatePostQuotedBy(id: PostId): void {
    const entry = this.#index.entries.find(id);
    if (entry === undefined) this.#quoteCounts.invalidateAll();
    else if (entry.row.quotedId) this.#quoteCounts.invalidate(entry.row.quotedId);
  }
}

async function readAccounts(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, AccountSummary>> {
  const summaries = await readAccountSummaries(db, { viewer: null, ids });
  return new Map(ids.map((id, index) => [id, summaries[index]!]));
}
