import { createHash } from 'node:crypto';
import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { SharedLoader } from '../../../../gateway/shared-loader.ts';
import type { Clock } from '../../../../platform/clock.ts';
import { SecondChanceCache } from '../../../../platform/collections/second-chance-cache.ts';
import { scaledCacheSize } from '../../../../platform/machine-memory.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { Ranking } from './ranking.ts';
import { findRanking, saveRankings, visitorsId, type RankingRow } from './table.ts';

const cacheBytesMax = 8 * 1024 ** 2;
const bytesPerRanking = 400;

/** A ranking that was saved this recently is not renewed. Visitors get the same one many times. */
const renewAfterMs = 5_000;

const emptyId = '0'.repeat(32);

/**
 * Keeps rankings in PostgreSQL, so that any gateway can serve their later pages. A ranking's id is the hash of its posts, so it never
 * changes and can be cached. Only its own viewer can load it.
 */
export class RankingStore {
  readonly #database: Queryable;
  readonly #clock: Clock;
  readonly #cache = new SecondChanceCache<string, { readonly ranking: Ranking; readonly expiresAt: number }>(
    scaledCacheSize(cacheBytesMax),
  );
  readonly #saver: SharedLoader<RankingRow, null>;

  constructor(database: Queryable, clock: Clock) {
    this.#database = database;
    this.#clock = clock;
    this.#saver = new SharedLoader((rows) => saveRankings(database, rows).then(() => rows.map(() => null)));
  }

  /** Returns the ranking's id. */
  async save(viewer: UserId | null, kind: RankingRow['kind'], ranking: Ranking): Promise<string> {
    if (ranking.length === 0) return emptyId;
    const viewerId = viewer ?? visitorsId;
    const id = createHash('sha256').update(kind).update(ranking.bytes).digest('hex').slice(0, emptyId.length);
    const expiresAt = Math.round(this.#clock.now()) + limits.rankingLifetimeMs;
    if (expiresAt - (this.#cache.get(viewerId + id)?.expiresAt ?? 0) < renewAfterMs) return id;
    await this.#saver.load({ viewerId, id, kind, expiresAt, posts: ranking.bytes });
    this.#remember(viewerId + id, ranking, expiresAt);
    return id;
  }

  /** @throws CURSOR_TOO_OLD */
  async load(viewer: UserId | null, id: string): Promise<Ranking> {
    if (id === emptyId) return Ranking.of([]);
    const viewerId = viewer ?? visitorsId;
    const cached = this.#cache.get(viewerId + id);
    if (cached && cached.expiresAt > this.#clock.now()) return cached.ranking;
    const found = await findRanking(this.#database, viewerId, id);
    if (!found || found.expiresAt <= this.#clock.now())
      throw apiError('CURSOR_TOO_OLD', 'The ranking of this cursor has expired. Query the list again without a cursor.');
    const ranking = new Ranking(found.posts);
    this.#remember(viewerId + id, ranking, found.expiresAt);
    return ranking;
  }

  #remember(key: string, ranking: Ranking, expiresAt: number): void {
    this.#cache.set(key, { ranking, expiresAt }, bytesPerRanking + ranking.bytes.length);
  }
}
