import type { DomainEvent } from '../../../../events/event-types.ts';
import { plainArray, type Write } from '../../../../projections/postgres/database.ts';
import type { SchemaName } from '../../../../projections/projection.ts';
import type { AfterBatchHook } from '../../../../projections/tables/create-projection.ts';
import { inSchema } from '../../../../projections/tables/table-sql.ts';
import { readModelTable } from '../../../model/declarations/table.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { writtenAtSql } from '../../../model/sql/post-time.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { listsOfPost } from './lists.ts';

// This table finds the most popular posts of a list and a period without reading the others. An index on the counts of `posts` could do
// that too, but every like would then rewrite all indexes of its post. A row stores only the tier of the post's reactions, so a post with
// a thousand likes has been written twenty times. Tiers choose the candidates, and tally.ts counts them exactly.

/** The posts that have at least one like, repost or reply, with one row for each of their lists. */
export const popularPosts = readModelTable({
  name: 'popular_posts',
  columns: {
    post_id: 'uuid not null',
    list: 'text collate "C" not null',
    tier: 'int not null',
    written_at: 'bigint not null',
    author_id: 'uuid not null',
  },
  key: ['post_id', 'list'],
  indexes: { popular_posts_by_list: '(list, tier, written_at) include (post_id, author_id)' },
  addedBy: {},
  onAccountDeletion: 'in-batches',
});

/** The fewest reactions of each tier: 1, 2, 3, 4, 6, 8, 12, 16 and so on. */
const thresholds = [1, ...Array.from({ length: 20 }, (_, power) => [2 * 2 ** power, 3 * 2 ** power]).flat()];

/** It is 0 for a post without reactions. */
const tierOfPost = `width_bucket(posts.like_count + posts.repost_count + posts.reply_count, '${plainArray(thresholds)}'::bigint[])`;

const selectRows = (from: string): string =>
  `select posts.id as post_id, list, ${tierOfPost} as tier, ${writtenAtSql} as written_at, posts.author_id
  from ${from}, unnest(${listsOfPost}) list where ${tierOfPost} > 0`;

/** `$1` has the posts whose counts may have changed, and `$2` those whose lists or parents may have changed too. */
const refreshSql = `with changed as materialized (
    select id from (
        select unnest($1::uuid[]) union select parent_id from schema.thread_links where post_id = any($2::uuid[])) counted (id)
      where (select ${tierOfPost} from schema.posts where posts.id = counted.id)
        <> coalesce((select tier from schema.popular_posts where post_id = counted.id limit 1), 0)
    union select unnest($2::uuid[])),
  wanted as materialized (${selectRows('changed, lateral (select * from schema.posts where posts.id = changed.id offset 0) posts')}),
  gone as (delete from schema.popular_posts
    where post_id = any(array(table changed)) and (post_id, list) not in (select post_id, list from wanted))
  insert into schema.popular_posts table wanted on conflict (post_id, list) do update set tier = excluded.tier, written_at = excluded.written_at`;

const reactionTypes = ['PostLiked', 'PostUnliked', 'PostReposted', 'RepostUndone'] as const;
const changeTypes = ['PostEdited', 'PostDeleted', 'PostRestored', 'PostNarrowed', 'ReplyDetached'] as const;

const postIdIfOneOf = (types: readonly string[], event: DomainEvent): PostId[] =>
  types.includes(event.type) && 'postId' in event && event.postId ? [event.postId] : [];

/** Call it after the events have been applied to `posts`. */
export function refreshPopularPosts(schema: SchemaName, events: readonly DomainEvent[]): Write[] {
  const counted = events.flatMap((event) =>
    // An import can add a post after its replies.
    event.type === 'PostCreated' ? [event.postId, event.inReplyTo?.postId ?? null] : postIdIfOneOf(reactionTypes, event),
  );
  const changed = events.flatMap((event) => postIdIfOneOf(changeTypes, event));
  if (counted.length + changed.length === 0) return [];
  return [{ name: `${schema} refresh popular posts`, text: inSchema(refreshSql, schema), values: [counted, changed].map(plainArray) }];
}

export const keepPopularPosts: AfterBatchHook = {
  after: ['PostCreated', ...reactionTypes, ...changeTypes],
  statements: (schema, commits) =>
    refreshPopularPosts(
      schema,
      commits.flatMap(({ events }) => events),
    ),
  afterLoad: `insert into schema.popular_posts ${selectRows('schema.posts')}`,
};

/**
 * Selects (post_id, author_id, reactions_min) for up to `count` posts that were written at or after `since`: the highest tier first, and within a tier the newest
 * first. `lists` selects the names of the lists. A post appears once for each of them that it is in.
 */
export const selectPopular = (lists: string, since: string, count: string): string => `
  with lists as materialized (
    select name, (select max(tier) from ${live}.popular_posts where list = name collate "C") as top from (${lists}) named (name))
  select post_id, author_id, ('${plainArray(thresholds)}'::int[])[wanted_tier] as reactions_min
  from generate_series((select max(top) from lists), 1, -1) wanted_tier, lateral (
    select post_id, author_id from lists, lateral (
      select post_id, author_id, written_at from ${live}.popular_posts where list = lists.name collate "C" and tier = wanted_tier and written_at >= ${since}
      order by written_at desc limit ${count}) newest
    where top >= wanted_tier order by written_at desc limit ${count}) tier
  limit ${count}`;
