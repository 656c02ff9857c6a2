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

const rankReplies = sharedStatement<{ id: PostId }, 'post'>(
  'best-replies',
  ['post'],
  `select id from (${selectPopular('select asked.post', '0', `${limits.bestRepliesMax}`)}) popular, lateral (
    select id, place, ${tallyColumns} from ${live}.posts
    where posts.id = popular.post_id and ${canViewPost('asked.viewer')} and not ${isHiddenReply('posts')} offset 0) reply
  where likes + reposts + replies > 0 order by likes + reposts + replies desc, place`,
);

/**
 * The direct replies to a post: first those with the most likes, reposts and replies, and then all others, oldest first. Replies that
 * arrive while someone reads therefore follow at the end.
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
    (await rankReplies(services.database, { viewer: viewerId, post: post.id })).map(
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
