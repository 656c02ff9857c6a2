import { splitCondition } from '../../../../projections/pages.ts';
import { hasMedia, isTopLevel } from '../../../content/posts/tables.ts';
import { postTagKeys } from '../../../content/posts/tagged-sql.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostFilter } from './filter.ts';
import { mediaTag } from './tables.ts';

// The sources of a timeline under a filter. Each reads an index that has only the entries with the media or tag, so a rare filter costs no
// more than a common one. The caller supplies the viewer's rules as `shows`, a condition on the row `posts`.
// `condition` may end with ORDER BY and LIMIT.

/** A `PostFilter` in one statement. */
export interface FilterSql {
  /** Distinguishes the prepared statements. */
  readonly variant: string;
  readonly onlyMedia: boolean;
  /** A condition on the row `posts`. */
  readonly repliesSql: string;
  /** The parameter that has the tag's key. */
  readonly tagSql?: string;
  readonly values: readonly string[];
}

export const unfiltered: FilterSql = { variant: '', onlyMedia: false, repliesSql: 'true', values: [] };

/** `values` must be bound from the parameter with this number onward. */
export function bindFilter({ onlyMedia = false, tag, replies = true }: PostFilter, parameter: number): FilterSql {
  const variant = `${onlyMedia ? ' media' : ''}${replies ? '' : ' top'}`;
  const repliesSql = replies ? 'true' : isTopLevel;
  if (tag === undefined) return { variant, onlyMedia, repliesSql, values: [] };
  return { variant: `${variant} tag`, onlyMedia, repliesSql, tagSql: `$${parameter}::text`, values: [tag] };
}

/** The posts of one user or channel. */
interface OwnerPosts {
  readonly owner: string;
  /** It must also choose the owner's list, as `isInChannel` does. */
  readonly shows: string;
  /** A condition on the owner alone, without which no post is read. */
  readonly onlyIf?: string;
}

/** A condition on the row `posts`, for a short list that has no index. */
export const matchesFilterSql = ({ onlyMedia, repliesSql, tagSql }: FilterSql): string =>
  `${repliesSql} and ${onlyMedia ? hasMedia : true} and ${tagSql ? `${tagSql} = any(${postTagKeys})` : true}`;

/** Selects entries (place, post_id, reposted_by). */
export const selectMatchingPosts = (filter: FilterSql, posts: OwnerPosts, condition: string): string =>
  `select place, ${postsFrom(filter, posts, 'not history', 'null::uuid as reposted_by')} and ${condition}`;

/** Selects (place, post_id, created_at). `condition` may use `created_at`. */
export const selectMatchingHistory = (filter: FilterSql, posts: OwnerPosts, condition: string): string =>
  `select place, ${postsFrom(filter, posts, 'history', 'created_at')} and ${condition}`;

function postsFrom({ onlyMedia, repliesSql, tagSql }: FilterSql, posts: OwnerPosts, part: string, column: string): string {
  const { owner, onlyIf = 'true' } = posts;
  const shows = `${repliesSql} and ${posts.shows}`;
  if (!tagSql) return `id as post_id, ${column} from ${live}.posts where ${onlyIf} and ${onlyMedia ? hasMedia : true} and ${shows}`;
  return `post_id, ${column} from ${live}.owner_tags
    where ${onlyIf} and owner_id = ${owner} and tag = ${tagSql} and ${part} and ${onlyMedia ? 'has_media' : true} and ${postPasses(shows)}`;
}

const postPasses = (shows: string): string => `exists (select from ${live}.posts where posts.id = post_id and ${shows} offset 0)`;

/** Selects the entries for the reposts of `owner`. `shows` may also use `reacted_at`. */
export function selectMatchingReposts({ onlyMedia, repliesSql, tagSql }: FilterSql, posts: OwnerPosts, condition: string): string {
  const { owner, onlyIf = 'true' } = posts;
  const shows = `${repliesSql} and ${posts.shows}`;
  const matching =
    onlyMedia || tagSql
      ? `${live}.repost_tags where tag = ${tagSql ?? `'${mediaTag}'`} and ${onlyMedia ? 'has_media' : true} and ${postPasses(shows)}`
      : `${live}.reposts where in_timelines and exists (select from ${live}.posts where posts.id = post_id and ${shows})`;
  return `select place, post_id, user_id from ${matching} and user_id = ${owner} and ${onlyIf} and ${condition}`;
}

/**
 * Selects the entries for the public posts that have both tags. No index has pairs of tags, so each step jumps to the next use of one tag, and
 * from there to the next use of the other. It therefore reads at most the uses of the rarer one. The order and the limit apply to local and
 * remote posts separately.
 */
export function selectWithBothTags(tags: readonly [string, string], onlyMedia: boolean, shows: string, condition: string): string {
  const { bounds, order, limit } = splitCondition(condition);
  const [start, beyond, back] = order === 'desc' ? ['9223372036854775807', '<', '+'] : ['-1', '>', '-'];
  const nextUse = (tag: string, from: string) => `select place, post_id from ${live}.hashtags
    where tag = ${tag} and is_remote = wants_remote and ${onlyMedia ? 'has_media' : true} and place ${from} and ${bounds}
    order by place ${order} limit 1`;
  return `
    select found.* from (values (false), (true)) origin (wants_remote) cross join lateral (
      with recursive steps (reached, post_id) as (
        select ${start}::bigint, null::uuid
        union all
        select case when one.place = other.place then one.place else other.place ${back} 1 end,
          case when one.place = other.place then one.post_id end
        from steps, lateral (${nextUse(tags[0], `${beyond} steps.reached`)}) one, lateral (${nextUse(tags[1], `${beyond}= one.place`)}) other)
      select reached as place, post_id, null::uuid as reposted_by from steps where post_id is not null and ${postPasses(shows)} limit ${limit}
    ) found`;
}
