import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { textArray, type Queryable } from '../../../projections/postgres/database.ts';
import { findUsualSpelling, spellingSampleSize } from '../../../text/entities.ts';
import { live } from '../../model/sql/live-schema.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { isListedFor } from '../../visibility/sql.ts';
import type { Trend } from './events.ts';
import type { RankedHashtag } from './ranking.ts';
import { isCountedAccount, isRemoved } from './rules.ts';
import { keyOf } from './table.ts';

export interface TrendingHashtag extends RankedHashtag {
  /** In lower case. */
  readonly tag: string;
  /** `tag` with its usual capitals. */
  readonly name: string;
}

const isShown = `${isListedFor('$1::uuid')} and ${isCountedAccount('posts.author_id')}`;

/** Keeps the hashtags that still have enough examples which the viewer can see. */
export async function filterHashtags(db: Queryable, viewer: UserId | null, ranked: readonly RankedHashtag[]): Promise<TrendingHashtag[]> {
  const rows = await db.query<{ key: string; texts: string[] }>({
    name: 'trending-hashtags',
    text: `with ${hiddenFrom('$1::uuid')}
      select key, texts from unnest($2::text[], $3::text[]) as ranked (key, examples), lateral (select array(
        select text from unnest(string_to_array(examples, ' ')::uuid[]) as example (id), lateral (
          select text from ${live}.posts where posts.id = example.id and ${isShown}
            and ranked.key in (select tag from ${live}.hashtags where post_id = example.id offset 0) offset 0) shown
        limit ${Math.max(limits.trendAccountsMin, spellingSampleSize)}) as texts offset 0) found
      where cardinality(texts) >= ${limits.trendAccountsMin} and not ${isRemoved('hashtag', 'ranked.key')}`,
    values: [viewer, textArray(ranked.map(({ key }) => key)), textArray(ranked.map(({ examples }) => examples.join(' ')))],
  });
  const textsByKey = new Map(rows.map(({ key, texts }) => [key, texts]));
  return ranked.flatMap((hashtag) => {
    const usual = findUsualSpelling(hashtag.key, textsByKey.get(hashtag.key) ?? []);
    return usual ? { ...hashtag, tag: usual.name, name: usual.spelling } : [];
  });
}

export async function isTrendRemoved(db: Queryable, trend: Trend): Promise<boolean> {
  return (await db.query({ text: `select where ${isRemoved(trend.kind, '$1')}`, values: [keyOf(trend)] })).length > 0;
}

/** Newest first. */
export function findRemovedTrends(db: Queryable, count: number): Promise<Trend[]> {
  return db.query({ text: `select kind, name from ${live}.removed_trends order by place desc limit $1`, values: [count] });
}
