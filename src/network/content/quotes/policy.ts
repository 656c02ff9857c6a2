import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { QuotePolicy } from '../../model/values/quote-policy.ts';

export function quotePolicyOf({ restrictedTo, quotePolicy }: PostRow): QuotePolicy {
  return restrictedTo ? 'nobody' : (quotePolicy ?? 'everybody');
}

/**
 * Whether the viewer may quote a post that they can see. Pass `exact` before a command, to bypass the hydration cache. Authors can quote
 * their own posts under any policy, except restricted ones.
 */
export function canQuote({ viewerId, loaders }: Context, post: PostRow, { exact = false } = {}): MaybePromise<boolean> {
  if (post.restrictedTo) return false;
  if (post.quotePolicy === undefined || post.author.id === viewerId) return true;
  if (post.quotePolicy !== 'followers' || viewerId === null) return false;
  return exact ? loaders.relations.flag(post.author.id, 'follows') : loaders.shownRelation(post.author.id, 'follows');
}
