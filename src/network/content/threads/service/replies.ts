import type { Position } from '../../../../events/position.ts';
import { pageRange, toConnection, type Connection, type PageArguments } from '../../../../gateway/connections.ts';
import type { Page, PageRange } from '../../../../projections/pages.ts';
import type { Context } from '../../../model/context.ts';
import { createPageLoader } from '../../../model/loaders/page-loader.ts';
import { postEdge } from '../../../model/rows/edges.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { readReplies } from '../queries.ts';

type ForwardArguments = Pick<PageArguments, 'first' | 'after'>;

interface OldestRange {
  readonly count: number;
  /** The page starts with the next newer reply. */
  readonly after?: Position;
}

/** Reads the direct replies to one post that the viewer can see, oldest first. */
export type ReadOldest = (range: OldestRange) => Promise<Page<PostRow>>;

/** Lists a post's direct replies best first. The ranked feeds implement it, and threads cannot import them. */
export type ListBestReplies = (
  context: Context,
  post: PostRow,
  args: ForwardArguments,
  readOldest: ReadOldest,
) => Promise<Connection<PostRow>>;

declare module '../../../model/context.ts' {
  interface NetworkServices {
    readonly listBestReplies: ListBestReplies;
  }
}

/**
 * The direct replies to a post, newest first by default.
 * @throws BAD_USER_INPUT, CURSOR_INVALID, CURSOR_TOO_OLD
 */
export async function listReplies(
  context: Context,
  post: PostRow,
  { order, ...args }: ForwardArguments & { readonly order?: 'NEWEST' | 'OLDEST' | 'BEST' | null },
): Promise<Connection<PostRow>> {
  const { logId, listBestReplies } = context.services;
  listedParents(context).add(post.id);
  if (order === 'BEST') return listBestReplies(context, post, args, (range) => loadOldest(context, post.id, range));
  const kind = order === 'OLDEST' ? `oldest-replies/${post.id}` : `replies/${post.id}`;
  const range = pageRange(args, kind, logId);
  const page = await (order === 'OLDEST' ? loadOldest(context, post.id, range) : loadNewest(context, post.id, range));
  return toConnection(page, logId, (row) => postEdge(kind, row));
}

/** The posts whose direct replies this request has listed. */
export const listedParents = ({ loaders }: Context): Set<PostId> => loaders.once('listed parents', () => new Set());

function loadNewest({ loaders, services: { database, logId }, viewerId }: Context, id: PostId, range: PageRange): Promise<Page<PostRow>> {
  return loaders
    .once('replies', () => createPageLoader((posts: readonly PostId[], each) => readReplies(database, logId, viewerId, posts, each)))
    .load(id, range);
}

/** Reads the newest-first list from its end. */
async function loadOldest(context: Context, id: PostId, { count, after }: OldestRange): Promise<Page<PostRow>> {
  const { rows, hasNextPage, hasPreviousPage, position } = await loadNewest(context, id, {
    take: 'last',
    count,
    ...(after && { before: after }),
  });
  return { rows: rows.toReversed(), hasNextPage: hasPreviousPage, hasPreviousPage: hasNextPage, position };
}
