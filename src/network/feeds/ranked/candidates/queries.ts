import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { hasMedia } from '../../../content/posts/tables.ts';
import { selectHiddenRepostersAndChannels } from '../../../graph/follow-options/queries.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { writtenAtSql } from '../../../model/sql/post-time.ts';
import { isChannel } from '../../../model/values/channel.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { allHiddenFrom } from '../../../visibility/accounts-sql.ts';
import { isInAnyChannel } from '../../../visibility/timelines-sql.ts';
import type { Candidate, FoundPost } from '../feed.ts';
import { selectHomeLists, selectLists } from '../popularity/lists.ts';
import { selectPopular } from '../popularity/popular-posts.ts';
import { tallyColumns } from '../popularity/tally.ts';
import { isShownInFeed, sharesLikes } from '../shown.ts';

// Each statement reads a bounded number of rows, however large the site is. `$1` is the viewer or null.

export interface PopularRow {
  readonly id: PostId;
  readonly authorId: UserId;
  /** The fewest stored reactions that a post in its tier has. */
  readonly reactionsMin: number;
}

interface PopularRange {
  /** Milliseconds since the epoch. */
  readonly since: number;
  readonly count: number;
}

export function findPopular(
  db: Queryable,
  viewer: UserId | null,
  { list, includesChannels, since, count }: PopularRange & { readonly list: string; readonly includesChannels: boolean },
): Promise<PopularRow[]> {
  return db.query({
    name: 'popular-posts',
    text: `select post_id as id, author_id as "authorId", reactions_min as "reactionsMin" from (${selectPopular(selectLists('$1::uuid', '$4::text', '$5'), '$2', '$3')}) popular`,
    values: [viewer, since, count, list, includesChannels],
  });
}

export function findPopularInHome(db: Queryable, viewer: UserId, { since, count }: PopularRange): Promise<PopularRow[]> {
  return db.query({
    name: 'popular-posts-in-home',
    text: `select post_id as id, author_id as "authorId", reactions_min as "reactionsMin" from (${selectPopular(selectHomeLists('$1::uuid'), '$2', '$3')}) popular`,
    values: [viewer, since, count],
  });
}

/**
 * The posts that the viewer's followees have liked most recently. Each followee gets an equal share, so that one who likes everything does
 * not drown out the others. Hiding someone's reposts hides their likes too.
 */
export function findLikedByFollows(
  db: Queryable,
  viewer: UserId,
  { includesChannels, count }: { readonly includesChannels: boolean; readonly count: number },
): Promise<Pick<FoundPost, 'id' | 'authorId' | 'reasonUserId' | 'likedByFollows'>[]> {
  return db.query({
    name: 'liked-by-follows',
    text: `with friends as materialized (
        select followee from (select followee from ${live}.follows where follower = $1 and not ${isChannel('followee')}
          order by place desc limit ${limits.feedLikersMax}) followed
        where ${sharesLikes('$1', 'followed.followee')} and followee not in (${selectHiddenRepostersAndChannels('$1')}))
      select id, author_id as "authorId", "reasonUserId", "likedByFollows" from (
        select post_id as id, (array_agg(followee order by place desc))[1] as "reasonUserId", count(*)::int as "likedByFollows"
        from friends, lateral (select post_id, place from ${live}.likes where user_id = followee
          order by place desc limit least(30, 2 + $2 / (select count(*) + 1 from friends))) latest
        group by post_id order by max(place) desc limit $2) liked,
      lateral (select author_id from ${live}.posts where posts.id = liked.id and ($3 or not ${isInAnyChannel}) offset 0) post`,
    values: [viewer, count, includesChannels],
  });
}

/** Keeps the posts that the viewer may be shown and that were written at or after `since`, and adds what a score can depend on. */
export async function loadCandidates(
  db: Queryable,
  viewer: UserId | null,
  found: readonly FoundPost[],
  { since, readsData }: { readonly since: number; readonly readsData: boolean },
): Promise<Candidate[]> {
  if (found.length === 0) return [];
  const rows = await db.query<Omit<Candidate, keyof FoundPost> & { number: number }>({
    name: 'feed-candidates',
    text: `with ${allHiddenFrom('$1::uuid')}
      select number::int, post.* from unnest($2::uuid[], $3::boolean[]) with ordinality as found (id, is_recommended, number), lateral (
        select channel_id as "channelId", ${writtenAtSql}::float8 as "createdAt", coalesce(${hasMedia}, false) as "hasMedia",
          topics, case when $5 then data end as data, ${tallyColumns}
        from ${live}.posts where posts.id = found.id and ${isShownInFeed('$1::uuid', 'found.is_recommended')} offset 0) post
      where "createdAt" >= $4::float8`,
    values: [viewer, plainArray(found.map(({ id }) => id)), plainArray(found.map(({ isRecommended }) => isRecommended)), since, readsData],
  });
  return rows.map((row) => Object.assign(row, found[row.number - 1]!));
}

export async function findLatestLikes(db: Queryable, viewer: UserId): Promise<Set<PostId>> {
  const [found] = await db.query<{ ids: string | null }>({
    name: 'latest-likes',
    text: `select string_agg(post_id::text, ' ') as ids from (
      select post_id from ${live}.likes where user_id = $1 order by place desc limit ${limits.feedViewerLikesMax}) latest`,
    values: [viewer],
  });
  return new Set(found?.ids?.split(' ') as PostId[] | undefined);
}
