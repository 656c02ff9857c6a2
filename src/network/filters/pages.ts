import type { Connection } from '../../gateway/connections.ts';
import { limits } from '../../limits.ts';
import type { PageRange } from '../../projections/pages.ts';
import type { Context } from '../context.ts';
import type { PostRow } from '../rows.ts';

type Posts = Connection<PostRow>;

/** Further reads to fill one page. Then it stays short, and its cursor stands behind all that was looked at. */
const refillsMax = 10;

/** A page without the posts that have a muted word of the viewer. Those behind it move up. */
export async function withoutMutedWords(context: Context, range: PageRange, read: (range: PageRange) => Promise<Posts>): Promise<Posts> {
  const { viewerId, services } = context;
  const first = await read(range);
  const words = await services.mutedWords.of(viewerId, first.pageInfo.position);
  if (words.length === 0 || first.edges.length === 0) return first;

  const forwards = range.take === 'first';
  const inOrder = (edges: Posts['edges']) => (forwards ? edges : edges.toReversed());
  const goesOn = ({ pageInfo }: Posts) => (forwards ? pageInfo.hasNextPage : pageInfo.hasPreviousPage);
  const wanted = ({ edges }: Posts) => inOrder(edges).filter(({ node }) => services.mutedWords.foundIn(node, viewerId, words).length === 0);

  const found = wanted(first);
  let page = first;
  for (let refills = 0; found.length < range.count && goesOn(page) && refills < refillsMax; refills += 1) {
    const { entry, position } = inOrder(page.edges).at(-1)!.node;
    const count = refills === 0 ? limits.pageSizeDefault : limits.pageSizeMax;
    page = await read({ ...range, count, [forwards ? 'after' : 'before']: entry?.position ?? position });
    found.push(...wanted(page));
  }

  const kept = found.slice(0, range.count);
  const more = found.length > kept.length || goesOn(page);
  const near = kept[0]?.cursor ?? null;
  const far = (more && kept.length < range.count ? inOrder(page.edges) : kept).at(-1)?.cursor ?? null;
  const ends = forwards
    ? { startCursor: near, endCursor: far, hasNextPage: more }
    : { startCursor: far, endCursor: near, hasPreviousPage: more };
  return { edges: inOrder(kept), pageInfo: { ...first.pageInfo, ...ends } };
}
