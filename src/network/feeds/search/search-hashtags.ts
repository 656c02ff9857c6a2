import type { LogId } from '../../../events/ids.ts';
import { plainArray, textArray, type Queryable, type Statement } from '../../../projections/postgres/database.ts';
import { findUsualSpelling, spellingSampleSize } from '../../../text/entities.ts';
import { isInactive, isLimited } from '../../visibility/accounts-sql.ts';
import { mergeTagUses } from '../../content/posts/tagged-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import { rankedResultsMax, toRankedResults, selectWithCheckpoint, type RankedResults, type HashtagRow } from './queries.ts';
import { isTopicKeySql } from '../../../text/tags.ts';

export interface CountedTag {
  readonly tag: string;
  readonly post_count: string;
}

/** If the matching hashtags have at most this many uses in total, all of them are counted. Otherwise the popularity cache is used. */
const countedMax = 20_000;

const hasPrefix = 'tag >= $1 and tag < $2';

/** Finds the hashtags that start with `prefix`, most used first. */
export async function searchHashtags(
  db: Queryable,
  logId: LogId,
  prefix: string | null,
  popular: { hashtags(prefix: string): Promise<readonly CountedTag[]> },
): Promise<RankedResults<HashtagRow>> {
  // The upper bound sorts after every hashtag with the prefix.
  const bounds = [prefix, prefix && `${prefix}\u{10FFFF}`];
  const overflow = await db.query({
    name: 'many-hashtags',
    text: `select from ${live}.hashtags where ${hasPrefix} order by tag offset ${countedMax} limit 1`,
    values: bounds,
  });
  const found = await db.query<{ read_at: string | null; tag: string | null; post_count: string; newest: string[] | null }>(
    overflow.length === 0
      ? { name: 'found-hashtags', text: rankHashtags(countedTags(hasPrefix)), values: bounds }
      : rankWithPopular(bounds, (await popular.hashtags(prefix!)).slice(0, rankedResultsMax)),
  );
  return toRankedResults(logId, found, ({ tag: key, post_count, newest }) => {
    if (key === null || !newest?.length) return [];
    const { name = key, spelling = key } = findUsualSpelling(key, newest) ?? {};
    return [{ tag: name, name: spelling, postCount: Number(post_count) }];
  });
}

/** Selects `CountedTag` rows. It counts all uses from the index, then subtracts those of inactive and limited accounts. */
export const countedTags = (condition: string): string => `
  with hidden_posts as materialized (
    select tag, count(*) as post_count from ${live}.hashtags join unnest(array(
      select id from (select user_id from ${live}.absences where state <> 'gone' union select user_id from ${live}.limitations) hidden_user,
        lateral (select id from ${live}.posts where author_id = hidden_user.user_id offset 0) theirs
    )) hidden (post_id) using (post_id) where ${condition} group by tag)
  select tag, all_posts.post_count - coalesce(hidden_posts.post_count, 0) as post_count
  from (select tag, count(*) as post_count from ${live}.hashtags where ${condition} and not ${isTopicKeySql('tag')} group by tag) all_posts left join hidden_posts using (tag)
  where all_posts.post_count > coalesce(hidden_posts.post_count, 0)`;

/** The newest visible posts supply the hashtag's spelling, and confirm that it is still in use. */
const rankHashtags = (counted: string) => `
  ${selectWithCheckpoint} left join (
    select best.*, array(
      select text from (${mergeTagUses(['best.tag'], 'desc')}) uses, lateral (
        select text from ${live}.posts where id = post_id and not ${isInactive('posts.author_id')} and not ${isLimited('posts.author_id')} offset 0) shown
      order by place desc limit ${spellingSampleSize}) as newest
    from (${counted} order by post_count desc, tag limit ${rankedResultsMax}) best
  ) rows on true order by post_count desc, tag`;

/** Pads the popular hashtags with other matches in alphabetical order, which starts with the exact match. */
function rankWithPopular(bounds: readonly (string | null)[], popular: readonly CountedTag[]): Statement {
  const others = `array(
    with recursive next (name) as (
      select min(tag) from ${live}.hashtags where ${hasPrefix}
      union all select (select min(tag) from ${live}.hashtags where tag > name and tag < $2) from next where name is not null)
    select name from next where name <> all($3::text[]) limit ${rankedResultsMax} - cardinality($3::text[]))`;
  return {
    name: 'found-popular-hashtags',
    text: rankHashtags(`(${countedTags(`tag = any(${others})`)}) union all select * from unnest($3::text[], $4::bigint[])`),
    values: [...bounds, textArray(popular.map(({ tag }) => tag)), plainArray(popular.map(({ post_count }) => post_count))],
  };
}
