import type { Context } from '../../../model/context.ts';
import { formatRankCursor, parseRankCursor } from './cursors.ts';
import { Ranking, type RankedPost } from './ranking.ts';
import type { RankingRow } from './table.ts';

export interface RankedList {
  readonly kind: RankingRow['kind'];
  /** Everything besides the viewer that selects the list, so that the cursors of other lists are refused. */
  readonly identity: readonly unknown[];
  rank(): Promise<readonly RankedPost[]>;
}

/** A ranking, and the place in it at which a page starts. */
export interface OpenRanking {
  readonly ranking: Ranking;
  /** As in `RankCursor`. */
  readonly offset: number;
  readonly place: bigint;
  readonly cursorAt: (offset: number, place?: bigint) => string;
}

/**
 * Ranks a list for its first page, and continues that ranking for every later one.
 * @throws CURSOR_INVALID, CURSOR_TOO_OLD
 */
export async function openRanking(
  { services, viewerId }: Context,
  list: RankedList,
  after: string | null | undefined,
): Promise<OpenRanking> {
  const scope = JSON.stringify([viewerId, list.kind, list.identity]);
  const cursor = typeof after === 'string' ? parseRankCursor(scope, after) : undefined;
  const ranking = cursor ? await services.rankings.load(viewerId, cursor.rankingId) : Ranking.of(await list.rank());
  const rankingId = cursor?.rankingId ?? (await services.rankings.save(viewerId, list.kind, ranking));
  return {
    ranking,
    offset: cursor?.offset ?? 0,
    place: cursor?.place ?? 0n,
    cursorAt: (offset, place = 0n) => formatRankCursor(scope, { rankingId, offset, place }),
  };
}

/** Checks only as much of a ranking as it takes to find `count` entries after `offset`. If that leaves a gap, it checks as much again. */
export async function takeShown<Ranked, Shown>(
  ranking: { readonly length: number; slice(start: number, end: number): Ranked[] },
  { offset = 0, count }: { readonly offset?: number; readonly count: number },
  keepShown: (part: readonly Ranked[]) => Promise<Shown[]>,
): Promise<Shown[]> {
  const shown: Shown[] = [];
  for (let checked = 0; shown.length < count && offset + checked < ranking.length;) {
    const part = ranking.slice(offset + checked, offset + Math.max(count, 2 * checked));
    shown.push(...(await keepShown(part)));
    checked += part.length;
  }
  return shown.slice(0, count);
}
