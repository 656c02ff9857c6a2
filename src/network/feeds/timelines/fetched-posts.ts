import type { UserId } from '../../../events/ids.ts';
import { positionParameter } from '../../../events/position.ts';
import { toConnection, type Connection } from '../../../gateway/connections.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import { selectCommunityPosts } from '../../content/remote-community-posts/queries.ts';
import { lastPositionBefore } from '../../content/posts/service/positions.ts';
import { getRepostTime } from '../../content/reactions/service.ts';
import { repostCommittedAt } from '../../content/reactions/tables.ts';
import type { Context } from '../../model/context.ts';
import { postEdge } from '../../model/rows/edges.ts';
import { live } from '../../model/sql/live-schema.ts';
import { postColumns, postRow, type PostColumns, type PostRow } from '../../model/rows/post-row.ts';
import { isChannel } from '../../model/values/channel.ts';
import { doesFollow, isInactive, isMutedOrBlocked } from '../../visibility/accounts-sql.ts';
import { isWithheld, passesHomeRules } from '../../visibility/sql.ts';
import { isAuthorsHistory } from '../../visibility/timelines-sql.ts';
import type { PostFilter } from './filters/filter.ts';
import { bindFilter, matchesFilterSql, selectMatchingHistory } from './filters/sql.ts';
import { homeCtes, isWantedInHome } from './home.ts';

// Following a local user shows their earlier posts in the home timeline, where they would have been all along. The earlier posts of a remote user
// are fetched later, so their log positions would put them on top. They are merged into each page by their dates instead.
//
// A cursor remains a log position, because Mastodon clients paginate by the id of a post. The cursor of a fetched post stands for its date, and
// any other cursor for the time of its entry. Subscriptions send only new entries, so they never send a fetched post.

type Edge = Connection<PostRow>['edges'][number];

/** A place among fetched posts, which are ordered by date and then by position. */
interface Bound {
  readonly time: number;
  readonly place: string;
  readonly isFetched: boolean;
}

const lastPlace = '9223372036854775807';
const top: Bound = { time: Number.MAX_SAFE_INTEGER, place: lastPlace, isFetched: false };
const bottom: Bound = { time: -1, place: '0', isFetched: false };

/** Adds the fetched posts of the viewer's followees to the pages that `read` returns. */
export async function withFetchedPosts(
  context: Context,
  viewer: UserId,
  filter: PostFilter,
  range: PageRange,
  read: (range: PageRange) => Promise<Connection<PostRow>>,
): Promise<Connection<PostRow>> {
  const { services } = context;
  if (!services.fediverse || range.count === 0) return read(range);
  const dates = await services.timelinePages.fetchedDates();
  const followees = dates?.followeesOf(viewer);
  if (dates && !followees) return read(range);

  const [upper = top, lower = bottom] = await Promise.all([findBound(context, range, 'after'), findBound(context, range, 'before')]);
  const [after, before] = await Promise.all(
    [upper, lower].map(async ({ isFetched, time }) => isFetched && lastPositionBefore(time, services)),
  );
  const page = await read({ ...range, ...(after && { after: { ...after, index: after.index + 1 } }), ...(before && { before }) });
  const { hasNextPage, hasPreviousPage, position } = page.pageInfo;
  const isFirst = range.take === 'first';
  const reachesDownTo = isFirst && hasNextPage && page.edges.length > 0 ? await timeOf(context, page.edges.at(-1)!) : lower.time;
  const owners = followees?.since(reachesDownTo);
  if (owners?.length === 0) return page;

  const fetched = await readFetched(context, viewer, owners, filter, range, [upper, lower]);
  if (fetched.length === 0 && !upper.isFetched && !lower.isFetched) return page;
  const edges = merge(page.edges, await Promise.all(page.edges.map((edge) => timeOf(context, edge))), fetched);
  const hasMore = edges.length > range.count;
  const merged = isFirst
    ? { rows: edges.slice(0, range.count), hasNextPage: hasNextPage || hasMore, hasPreviousPage: hasPreviousPage || upper.isFetched }
    : { rows: edges.slice(-range.count), hasNextPage: hasNextPage || lower.isFetched, hasPreviousPage: hasPreviousPage || hasMore };
  return toConnection({ ...merged, position }, services.logId, (edge) => edge);
}

/** Both lists are ordered newest first. */
function merge(regular: readonly Edge[], times: readonly number[], fetched: readonly PostRow[]): Edge[] {
  const waiting = [...fetched];
  const takeNewerThan = (time: number): Edge[] => {
    const end = waiting.findIndex(({ createdAt }) => createdAt <= time);
    return waiting.splice(0, end < 0 ? waiting.length : end).map((row) => postEdge('home', row));
  };
  return [...regular.flatMap((edge, index) => [...takeNewerThan(times[index]!), edge]), ...takeNewerThan(-Infinity)];
}

async function timeOf(context: Context, { node: { entry, createdAt } }: Edge): Promise<number> {
  if (!entry?.repostedBy) return createdAt;
  const time = await getRepostTime(context, entry.repostedBy, entry.position);
  return time?.migratedAt ?? time?.at ?? context.services.clock.now();
}

/** Clients add or subtract 1 from an id. If a cursor's entry has been deleted, its neighbor outside the range counts, so that nothing is skipped. */
async function findBound({ services }: Context, range: PageRange, side: 'after' | 'before'): Promise<Bound | undefined> {
  const cursor = range[side];
  if (cursor === undefined) return undefined;
  const nearest =
    side === 'after' ? 'place >= $1::bigint - 1 order by place limit 1' : 'place <= $1::bigint + 1 order by place desc limit 1';
  const place = positionParameter(cursor);
  const [found] = await services.database.query<{ fetched: number | null; regular: number | null }>({
    name: `home-cursor ${side}`,
    text: `select (select created_at::float8 from ${live}.history_dates where place between $1::bigint - 1 and $1::bigint + 1
          order by abs(place - $1::bigint) limit 1) as fetched,
        (select at::float8 from ((select place, created_at as at from ${live}.posts where not history and ${nearest})
          union all (select place, ${repostCommittedAt} from ${live}.reposts where ${nearest})) entries where ${nearest}) as regular`,
    values: [place],
  });
  const { fetched, regular } = found!;
  if (fetched !== null) return { time: fetched, place, isFetched: true };
  return regular === null ? undefined : { time: regular, place: lastPlace, isFetched: false };
}

/** Returns up to one post more than the page has room for, newest first. Without `owners`, it reads those of all followees. */
async function readFetched(
  { services }: Context,
  viewer: UserId,
  owners: readonly UserId[] | undefined,
  filter: PostFilter,
  range: PageRange,
  [upper, lower]: readonly [Bound, Bound],
): Promise<PostRow[]> {
  const order = range.take === 'first' ? 'desc' : 'asc';
  const within = '(created_at, place) < ($2::bigint, $3::bigint) and (created_at, place) > ($4::bigint, $5::bigint)';
  const nearest = `order by created_at ${order}, place ${order} limit $6::int`;
  const bound = bindFilter(filter, 8);
  const byUser = {
    owner: 'owner.id',
    onlyIf: `owner.id <> $1 and not ${isChannel('owner.id')}`,
    shows: `author_id = owner.id and ${isAuthorsHistory} and remote is not null and ${isWantedInHome('$1')}`,
  };
  const found = await services.database.query<PostColumns>({
    name: `home-fetched ${order}${bound.variant}`,
    text: `with ${homeCtes('$1')}, owners as (
        select id from unnest($7::uuid[]) chosen (id) where ${doesFollow('$1', 'chosen.id')} and not ${isInactive('chosen.id')}
        union all select id from present where $7 is null
      ), page as (
        select distinct fetched.* from owners owner cross join lateral (
          (select post_id as id, created_at, place from (${selectMatchingHistory(bound, byUser, `${within} ${nearest}`)}) own)
          union all
          (select id, created_at, place from (${selectCommunityPosts('owner.id', within)}) posts
            where not ${isMutedOrBlocked('owner.id')} and owner.id not in (select followee from hidden_reposters_and_channels)
              and ${matchesFilterSql(bound)} and ${passesHomeRules('$1')} and not ${isWithheld('$1', 'posts.author_id')} ${nearest})
        ) fetched ${nearest})
      select ${postColumns} from page join ${live}.posts post using (id) join ${live}.users on users.id = post.author_id
      order by page.created_at desc, page.place desc`,
    values: [
      viewer,
      upper.time,
      upper.place,
      lower.time,
      lower.place,
      range.count + 1,
      owners ? plainArray(owners) : null,
      ...bound.values,
    ],
  });
  return found.map((columns) => postRow(services.logId, columns));
}
