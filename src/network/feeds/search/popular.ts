import type { Clock } from '../../../platform/clock.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { lifetimeOfRanking, rankTrends, type Ranking } from '../trends/ranking.ts';
import { CachedValue } from '../../../platform/cached-value.ts';
import { findRecentAuthors, type RecentAuthors } from '../directory/queries.ts';
import { countedTags, type CountedTag } from './search-hashtags.ts';
import { allUserWordsSql } from './tables.ts';

/** With a cache of this size, a search that matches 1% of all names still finds a full 100 results. */
const cachedMax = 10_000;

/** A refresh scans the whole table. The alternative, an index on the counts, would slow down every follow and post. */
const cacheTtlMs = 10 * 60_000;
/** Older rows are not served even once, because they may contain hashtags and names that have been erased. */
const staleMsMax = 60 * 60_000;

/** Each word is preceded by a space, so that a prefix match is a substring search. */
const mostFollowed = `
  select id, coalesce((select ' ' || array_to_string(${allUserWordsSql}, ' ') from ${live}.user_words where user_id = most.id), '') as words
  from (select id, handle, follower_count from ${live}.users where host is null order by follower_count desc, handle limit ${cachedMax}) most
  order by follower_count desc, handle`;

const mostUsed = `${countedTags('true')} order by post_count desc, tag limit ${cachedMax}`;

/** Caches the site-wide rankings: the trends, the recent authors, and the most followed users and most used hashtags for searches with too many matches. */
export class PopularityCache {
  readonly #users: CachedValue<{ readonly id: UserId; readonly words: string }[]>;
  readonly #hashtags: CachedValue<CountedTag[]>;
  readonly #trends: CachedValue<Ranking>;
  readonly #recentAuthors: CachedValue<RecentAuthors>;

  constructor(db: Queryable, clock: Clock) {
    this.#users = new CachedValue(
      () => db.query({ text: mostFollowed }),
      clock,
      () => ({ ttlMs: cacheTtlMs, staleMsMax }),
    );
    this.#hashtags = new CachedValue(
      () => db.query({ text: mostUsed }),
      clock,
      () => ({ ttlMs: cacheTtlMs, staleMsMax }),
    );
    this.#trends = new CachedValue(() => rankTrends(db, clock.now()), clock, lifetimeOfRanking);
    this.#recentAuthors = new CachedValue(() => findRecentAuthors(db), clock, lifetimeOfRanking);
  }

  /** Fills the cache so that the first search does not have to wait. Never rejects. */
  async preload(): Promise<void> {
    for (const cache of [this.#users, this.#hashtags]) {
      const rows = await cache.get().catch(() => []);
      // Discard the rows of a small site. They are cheap to reload, and an import may be about to make them stale.
      if (rows.length < cachedMax) cache.clear();
    }
  }

  /** The users who have a prefix match for each of `words`, most followed first. */
  async users(words: readonly string[]): Promise<UserId[]> {
    const prefixes = words.map((word) => ` ${word}`);
    return (await this.#users.get()).filter((user) => prefixes.every((prefix) => user.words.includes(prefix))).map(({ id }) => id);
  }

  trends(): Promise<Ranking> {
    return this.#trends.get();
  }

  recentAuthors(): Promise<RecentAuthors> {
    return this.#recentAuthors.get();
  }

  /** Most used first. */
  async hashtags(prefix: string): Promise<CountedTag[]> {
    return (await this.#hashtags.get()).filter(({ tag }) => tag.startsWith(prefix));
  }
}
