import type { Connection } from '../../../gateway/connections.ts';
import { limits } from '../../../config/limits.ts';
import type { PageRange } from '../../../projections/pages.ts';
import type { PostRow } from '../../model/rows/post-row.ts';

export type Posts = Connection<PostRow>;
export type ReadPosts = (range: PageRange) => Promise<Posts>;

/** The most extra reads for filling one page. After that the page stays short, and its cursor points past all posts that were examined. */
const refillsMax = 10;

/** Removes unwanted posts from `first`, the page that was read for `range`, and fills it up with the posts that follow. */
export async function filterPage(first: Posts, range: PageRange, read: ReadPosts, isWanted: (post: PostRow) => boolean): Promise<Posts> {
  if (first.edges.length === 0) return first;
  const forwards = range.take === 'first';
  const inOrder = (edges: Posts['edges']) => (forwards ? edges : edges.toReversed());
  const hasMore = ({ pageInfo }: Posts) => (forwards ? pageInfo.hasNextPage : pageInfo.hasPreviousPage);
  const wanted = ({ edges }: Posts) => inOrder(edges).filter(({ node }) => isWanted(node));

  const found = wanted(first);
  let page = first;
  for (let refills = 0; found.length < range.count && hasMore(page) && refills < refillsMax; refills += 1) {
    const { entry, position } = inOrder(page.edges).at(-1)!.node;
    const count = refills === 0 ? limits.pageSizeDefault : limits.pageSizeMax;
    page = await read({ ...range, count, [forwards ? 'after' : 'before']: entry?.position ?? position });
    found.push(...wanted(page));
  }

  const selected = found.slice(0, range.count);
  const more = found.length > selected.length || hasMore(page);
  const near = selected[0]?.cursor ?? null;
  const far = (more && selected.length < range.count ? inOrder(page.edges) : selected).at(-1)?.cursor ?? null;
  const bounds = forwards
    ? { startCursor: near, endCursor: far, hasNextPage: more }
    : { startCursor: far, endCursor: near, hasPreviousPage: more };
  return { edges: inOrder(selected), pageInfo: { ...first.pageInfo, ...bounds } };
}
