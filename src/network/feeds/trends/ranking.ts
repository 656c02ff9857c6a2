import { limits } from '../../../config/limits.ts';
import type { Lifetime } from '../../../platform/cached-value.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { idTimestampSql } from '../../model/sql/post-time.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { canPostTrend, isCountedAccount, isRemoved } from './rules.ts';
import { isTopicKeySql } from '../../../text/tags.ts';
import { isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

// Ranks a bounded sample of the newest posts, so trends cost nothing when posts are written. Each account counts once, and its weight halves
// every day. In the SQL, `$1` is the current time and `$2` the start of the first day.

/** The same for all viewers, best first. */
export interface Ranking {
  readonly hashtags: readonly RankedHashtag[];
  readonly postIds: readonly PostId[];
  readonly postsRead: number;
}

export interface RankedHashtag {
  readonly key: string;
  readonly accountCount: number;
  /** The latest posts with the hashtag, each by a different account. */
  readonly examples: readonly PostId[];
  /** Today first. */
  readonly history: readonly HashtagDay[];
}

export interface HashtagDay {
  /** Midnight UTC, in milliseconds since the epoch. */
  readonly day: number;
  readonly postCount: number;
  readonly accountCount: number;
}

const dayMs = 86_400_000;
const examplesMax = 20;
const candidatesMax = 2 * limits.trendsMax;
/** A bulk import does not mark its posts as history, but their ids are older than their commits. */
const importedAfterMs = 10 * 60_000;

const sample = `newest as materialized (
    select id, author_id, created_at, unlisted, sensitive, in_reply_to, like_count + repost_count as reactions
    from ${live}.posts where ${isOnAuthorsTimeline} and remote is null order by place desc limit ${limits.trendSamplePostsMax}),
  sample as materialized (
    select *, power(0.5, greatest($1::bigint - created_at, 0)::float8 / ${dayMs}) as weight from newest
    where created_at >= $2 and not unlisted and created_at - ${idTimestampSql('id')} < ${importedAfterMs} and ${isCountedAccount('newest.author_id')})`;

const hashtags = `uses as materialized (
    select tag, id, author_id, created_at, weight from sample, lateral (select tag from ${live}.hashtags where post_id = sample.id and not ${isTopicKeySql('tag')} offset 0) tags),
  best_tags as materialized (
    select tag, sum(weight) as score, count(*) as accounts, (array_agg(id order by created_at desc))[:${examplesMax}] as examples
    from (select distinct on (tag, author_id) * from uses order by tag, author_id, created_at desc) latest
    group by tag having count(*) >= ${limits.trendAccountsMin} and not ${isRemoved('hashtag', 'latest.tag')}
    order by score desc, tag limit ${limits.trendsMax}),
  days as materialized (
    select tag, created_at / ${dayMs} * ${dayMs} as day, count(*) as posts, count(distinct author_id) as accounts
    from uses where tag = any(array(select tag from best_tags)) group by 1, 2)`;

const reactors = (table: string): string =>
  `(select user_id from ${live}.${table} where post_id = candidates.id order by place desc limit ${limits.trendReactionsMax})`;

/** Replies and quotes do not count, because they may be abusive. The stored counts preselect the posts whose accounts are counted. */
const posts = `candidates as materialized (
    select id, author_id, weight from sample posts where reactions >= ${limits.trendAccountsMin} and ${canPostTrend}
    order by reactions * weight desc limit ${candidatesMax}),
  best_posts as (
    select id, accounts * weight as score, row_number() over (partition by author_id order by accounts * weight desc) as rank_of_author
    from candidates, lateral (
      select count(*) as accounts from (${reactors('likes')} union ${reactors('reposts')}) reactor
      where user_id <> author_id and ${isCountedAccount('reactor.user_id')}) counted
    where accounts >= ${limits.trendAccountsMin})`;

const rankingSql = `with ${sample}, ${hashtags}, ${posts}
  select (select count(*)::int from newest) as "postsRead",
    array(select id::text from best_posts where rank_of_author <= ${limits.trendsPerAuthorMax} order by score desc, id limit ${limits.trendsMax}) as "postIds",
    to_json(array(
      select json_build_object('key', tag, 'accountCount', accounts, 'examples', examples, 'history', array(
        select json_build_object('day', day, 'postCount', posts, 'accountCount', days.accounts) from days where days.tag = best_tags.tag))
      from best_tags order by score desc, tag)) as hashtags`;

export async function rankTrends(db: Queryable, now: number): Promise<Ranking> {
  const days = Array.from({ length: limits.trendDays }, (_, ago) => (Math.floor(now / dayMs) - ago) * dayMs);
  const [ranking] = await db.query<Ranking>({ text: rankingSql, values: [Math.round(now), days.at(-1)] });
  const fillGaps = (history: readonly HashtagDay[]): HashtagDay[] =>
    days.map((day) => history.find((each) => each.day === day) ?? { day, postCount: 0, accountCount: 0 });
  return { ...ranking!, hashtags: ranking!.hashtags.map((hashtag) => ({ ...hashtag, history: fillGaps(hashtag.history) })) };
}

/** A ranking is cached in proportion to its cost: for a second on a new site, and for a few minutes on a large one. */
export function lifetimeOfRanking({ postsRead }: Pick<Ranking, 'postsRead'>): Lifetime {
  const ttlMs = Math.max(1_000, 10 * postsRead);
  return { ttlMs, staleMsMax: 2 * ttlMs };
}
