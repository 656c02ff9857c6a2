import { createNetworkContext } from '../../context.ts';
import type { Context } from '../../../network/model/context.ts';
import { matchingFilters } from '../../../network/graph/filters/service/matches.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import { toStatus } from '../entities/status.ts';
import { toFilterResult } from '../entities/filter.ts';

/** Keyed by the row, which all subscribers to a post share. */
const cache = new WeakMap<PostRow, { readonly root: string; readonly status: Promise<object | null> }>();

const noReactions = { favourited: false, reblogged: false, bookmarked: false, muted: false };

/** Renders a new post. If it looks the same to every viewer, it is rendered once and needs no query per viewer. */
export async function toStreamedStatus(post: PostRow, context: Context): Promise<object | null> {
  const { services, clientInfo, viewerId } = context;
  const differsByViewer =
    post.entry?.repostedBy ||
    post.inReplyTo ||
    post.restrictedTo ||
    post.quotedId ||
    post.poll ||
    post.mentions?.length ||
    /[@＠]/.test(post.text);
  if (differsByViewer || post.quotePolicy === 'followers' || post.author.id === viewerId) return toStatus(post, context);
  if (cache.get(post)?.root !== clientInfo.publicUrl)
    cache.set(post, { root: clientInfo.publicUrl, status: toStatus(post, createNetworkContext(services, null, clientInfo)) });
  const [status, filters] = await Promise.all([cache.get(post)!.status, matchingFilters(post, context)]);
  return { ...status, ...noReactions, filtered: filters.map(toFilterResult) };
}
