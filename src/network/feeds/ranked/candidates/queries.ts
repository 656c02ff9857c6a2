import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { hasMedia } from '../../../content/posts/tables.ts';
import { selectHiddenRepostersAndChannels } from '../../../graph/follow-options/queries.ts';
import type { CandidateFacts, PublicCandidate } from '../../../model/rows/candidate-facts.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { writtenAtSql } from '../../../model/sql/post-time.ts';
import { sharedStatement } from '../../../model/sql/shared-statement.ts';
import { isChannel } from '../../../model/values/channel.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { allHiddenFrom } from '../../../visibility/accounts-sql.ts';
import { isInAnyChannel } from '../../../visibility/timelines-sql.ts';
import { toCandidate, type Candidate, type FoundPost } from '../feed.ts';
import { selectHomeLists, selectLists } from '../popularity/lists.ts';
import { selectPopular } from '../popularity/popular-posts.ts';
import { tallyColumns } from '../popularity/tally.ts';
import { canBeRecommended, isShownInFeed, sharesLikes } from '../shown.ts';

// Each statement reads a bounded number of rows, however large the site is.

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

const popularColumns = 'post_id as id, author_id as "authorId", reactions_min as "reactionsMin"';

export function findPopular(
  db: Queryable,
  viewer: UserId | null,
  { list, includesChannels, since, count }: PopularRange & { readonly list: string; readonly includesChannels: boolean },
): Promise<PopularRow[]> {
  return db.query({
    name: 'popular-posts',
    text: `select ${popularColumns} from (${selectPopular(selectLists('$1::uuid', '$4::text', '$5'), '$2', '$3')}) popular`,
    values: [viewer, since, count, list, includesChannels],
  });
}

const readPopularInHome = sharedStatement<PopularRow, 'since' | 'count'>(
  'popular-posts-in-home',
  ['since', 'count'],
  `select ${popularColumns} from (${selectPopular(selectHomeLists('asked.viewer'), 'asked.since::bigint', 'asked.count::int')}) popular`,
);

export const findPopularInHome = (db: Queryable, viewer: UserId, { since, count }: PopularRange): Promise<PopularRow[]> =>
  readPopularInHome(db, { viewer, since: String(since), count: String(count) });

/**
 * The posts that the viewer's followees have liked most recently. Each followee gets an equal share, so that one who likes everything does
 * not drown out the others. Hiding someone's reposts hides their likes too.
 */
export const findLikedByFollows = (
  db: Queryable,
  viewer: UserId,
  { includesChannels, count }: { readonly includesChannels: boolean; readonly count: number },
): Promise<LikedRow[]> => readLikedByFollows(db, { viewer, count: String(count), channels: String(includesChannels) });

type LikedRow = Pick<FoundPost, 'id' | 'authorId' | 'reasonUserId' | 'likedByFollows'>;

const readLikedByFollows = sharedStatement<LikedRow, 'count' | 'channels'>(
  'liked-by-follows',
  ['count', 'channels'],
  `with friends as materialized (
    select followee from (select followee from ${live}.follows where follower = asked.viewer and not ${isChannel('followee')}
      order by place desc limit ${limits.feedLikersMax}) followed
    where ${sharesLikes('asked.viewer', 'followed.followee')} and followee not in (${selectHiddenRepostersAndChannels('asked.viewer')}))
  select id, author_id as "authorId", "reasonUserId", "likedByFollows" from (
    select post_id as id, (array_agg(followee order by place desc))[1] as "reasonUserId", count(*)::int as "likedByFollows"
    from friends, lateral (select post_id, place from ${live}.likes where user_id = followee
      order by place desc limit least(30, 2 + asked.count::int / (select count(*) + 1 from friends))) latest
    group by post_id order by max(place) desc limit asked.count::int) liked,
  lateral (select author_id from ${live}.posts where posts.id = liked.id and (asked.channels::boolean or not ${isInAnyChannel}) offset 0) post`,
);

/** Selects the `CandidateFacts` of the row `posts`. */
const factColumns = (data: string): string => `channel_id as "channelId", ${writtenAtSql}::float8 as "createdAt",
  coalesce(${hasMedia}, false) as "hasMedia", topics, ${data} as data, ${tallyColumns}`;

/** Keeps the posts that the viewer may be shown, and adds what a score can depend on. */
export async function readCandidates(
  db: Queryable,
  viewer: UserId | null,
  found: readonly FoundPost[],
  readsData: boolean,
): Promise<Candidate[]> {
  if (found.length === 0) return [];
  const rows = await db.query<CandidateFacts & { number: number }>({
    name: 'feed-candidates',
    text: `with ${allHiddenFrom('$1::uuid')}
      select number::int, post.* from unnest($2::uuid[], $3::boolean[]) with ordinality as found (id, is_recommended, number), lateral (
        select ${factColumns('case when $4 then data end')}
        from ${live}.posts where posts.id = found.id and ${isShownInFeed('$1::uuid', 'found.is_recommended')} offset 0) post`,
    values: [viewer, plainArray(found.map(({ id }) => id)), plainArray(found.map(({ isRecommended }) => isRecommended)), readsData],
  });
  return rows.map((row) => toCandidate(found[row.number - 1]!, row));
}

export async function readPublicCandidates(db: Queryable, ids: readonly PostId[]): Promise<Map<PostId, PublicCandidate>> {
  const rows = await db.query<PublicCandidate & { number: number }>({
    name: 'public-candidates',
    text: `with ${allHiddenFrom('$1::uuid')}
      select number::int, post.* from unnest($2::uuid[]) with ordinality as found (id, number), lateral (
        select ${factColumns('null')}, ${canBeRecommended} is true as "canBeRecommended"
        from ${live}.posts where posts.id = found.id and ${isShownInFeed('$1::uuid', 'false')} offset 0) post`,
    values: [null, plainArray(ids)],
  });
  return new Map(rows.map((row) => [ids[row.number - 1]!, row]));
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
