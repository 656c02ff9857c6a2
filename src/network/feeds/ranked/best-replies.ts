import { limits } from '../../../config/limits.ts';
import { packPosition, unpackPosition } from '../../../events/position.ts';
import { pageRange, toConnection, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import type { Page } from '../../../projections/pages.ts';
import { isHiddenReply } from '../../content/threads/rules.ts';
import type { ReadOldest } from '../../content/threads/service/replies.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { canViewPost } from '../../visibility/sql.ts';
import { selectPopular } from './popularity/popular-posts.ts';
import { tallyColumns } from './popularity/tally.ts';
import { openRanking, takeShown, type OpenRanking } from './rankings/open.ts';

type Edge = Connection<PostRow>['edges'][number];

const selectRepliesBy = (user: string, direction: 'asc' | 'desc'): string => `select id from ${live}.posts
  where in_reply_to = asked.post::uuid and author_id = ${user} order by place ${direction} limit ${limits.leadingRepliesMax}`;

/** The parts of the ranking are the author's first replies (1), the viewer's latest replies (2), and the replies with points (3). */
const rankReplies = sharedStatement<{ id: PostId }, 'post' | 'author'>(
  'best-replies',
  ['post', 'author'],
  `select id from (
    select post_id, min(part) as part from (
      select id, 1 from (${selectRepliesBy('asked.author::uuid', 'asc')}) continuation
      union all select id, 2 from (${selectRepliesBy('asked.viewer', 'desc')}) own
      union all select post_id, 3 from (${selectPopular('select asked.post', '0', `${limits.bestRepliesMax}`)}) popular
    ) found (post_id, part) group by post_id) candidate, lateral (
    select id, place, ${tallyColumns} from ${live}.posts
    where posts.id = candidate.post_id and ${canViewPost('asked.viewer')} and not ${isHiddenReply('posts')} offset 0) reply
  where part < 3 or likes + reposts + replies > 0 order by part, case when part = 3 then likes + reposts + replies end desc, place`,
);

/**
 * The direct replies to a post: first its author's and the viewer's, then those with the most likes, reposts and replies, and then all
 * others, oldest first. Replies that arrive while someone reads therefore follow at the end.
 * @throws BAD_USER_INPUT, CURSOR_INVALID, CURSOR_TOO_OLD
 */
export async function listBestReplies(
  context: Context,
  post: PostRow,
  { first, after }: Pick<PageArguments, 'first' | 'after'>,
  readOldest: ReadOldest,
): Promise<Connection<PostRow>> {
  const { services, loaders, viewerId } = context;
  const { count } = pageRange({ first: first ?? null }, 'replies', services.logId);
  const rank = async () =>
    (await rankReplies(services.database, { viewer: viewerId, post: post.id, author: post.author.id })).map(
      ({ id }) => ({ id, reason: 'POPULAR', reasonUserId: null, isRecommended: false }) as const,
    );
  const open = await openRanking(context, { kind: 'replies', identity: [services.logId, post.id], rank }, after);
  // One more than the page shows whether there is another page.
  const edges = await takeShown(open.ranking, { offset: open.offset, count: count + 1 }, async (part) => {
    const nodes = await Promise.all(part.map(async ({ id }) => loaders.shownPost(id)));
    return nodes.flatMap((node, index): Edge[] =>
      node?.inReplyTo === post.id ? [{ node, cursor: open.cursorAt(part[index]!.rank + 1) }] : [],
    );
  });
  const others = await readUnranked(context, open, count + 1 - edges.length, readOldest);
  const rows = [...edges, ...others.rows];
  const page = { rows: rows.slice(0, count), hasNextPage: rows.length > count, hasPreviousPage: typeof after === 'string' };
  return toConnection({ ...page, position: others.position }, services.logId, (edge) => edge);
}

/** Reads at least `count` of the replies that are not in the ranking, if there are that many. */
async function readUnranked(
  { services: { logId } }: Context,
  { ranking, place, cursorAt }: OpenRanking,
  count: number,
  readOldest: ReadOldest,
): Promise<Pick<Page<Edge>, 'rows' | 'position'>> {
  const ranked = new Set(ranking.slice(0, ranking.length).map(({ id }) => id));
  const rows: Edge[] = [];
  let after = place > 0 ? unpackPosition(logId, place) : undefined;
  for (let size = Math.min(count, limits.pageSizeMax); ; size = limits.pageSizeMax) {
    const page = await readOldest({ count: size, ...(after && { after }) });
    for (const node of page.rows)
      if (!ranked.has(node.id)) rows.push({ node, cursor: cursorAt(ranking.length, packPosition(node.position)) });
    if (rows.length >= count || !page.hasNextPage) return { rows, position: page.position };
    after = page.rows.at(-1)!.position;
  }
}
