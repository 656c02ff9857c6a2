import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { readAccountSummaries } from '../../../content/posts/account-summary-queries.ts';
import type { AccountSummary } from '../../../model/rows/summaries.ts';
import type { AccountDeletions } from './deletions.ts';
import { readViewerSummaries, type ViewerSummary } from './queries.ts';
import { RowCache } from './row-cache.ts';

/** These rows are small, so this size holds more users than the cache of profiles does. */
const userBytesMax = 6 * 1024 ** 2;

/** The part of the hydration cache that only the Mastodon API and `User.staffRole` read. */
export class SummaryCache {
  readonly #accounts: RowCache<UserId, AccountSummary>;
  readonly #viewers: RowCache<UserId, ViewerSummary>;

  constructor(database: Queryable, deletions: AccountDeletions) {
    this.#accounts = new RowCache((ids) => readAccounts(database, ids), deletions, userBytesMax);
    this.#viewers = new RowCache((ids) => readViewerSummaries(database, ids), deletions, userBytesMax);
  }

  account(id: UserId): MaybePromise<AccountSummary> {
    return when(this.#accounts.get(id), (summary) => summary!);
  }

  viewer(id: UserId): MaybePromise<ViewerSummary> {
    return when(this.#viewers.get(id), (summary) => summary!);
  }

  apply(event: DomainEvent, user: UserId): void {
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- an unknown event discards the whole hydration cache
    switch (event.type) {
      case 'PostCreated':
      case 'PostDeleted':
      case 'UserRegistered':
      case 'AccountLocked':
      case 'PrivacyChosen':
        return this.#accounts.invalidate(user);
      case 'PostPinned':
      case 'PostUnpinned':
      case 'ThreadLeft':
      case 'ThreadRejoined':
        return this.#viewers.invalidate(user);
    }
  }
}

async function readAccounts(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, AccountSummary>> {
  const summaries = await readAccountSummaries(db, { viewer: null, ids });
  return new Map(ids.map((id, index) => [id, summaries[index]!]));
}
