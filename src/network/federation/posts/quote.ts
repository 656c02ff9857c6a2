import { isVisible } from '../../../text/visible-text.ts';
import type { PostDetails } from '../../content/posts/details.ts';
import { resolveQuoteTarget } from '../../content/posts/targets.ts';
import { setQuotePolicy } from '../../content/quotes/policy-service.ts';
import { quotePolicyOf } from '../../content/quotes/policy.ts';
import type { Context } from '../../model/context.ts';
import type { PostId } from '../../model/post-id.ts';
import { findObject } from '../objects/queries.ts';
import type { FederatingServices } from '../server/services.ts';
import { joinParagraphs } from '../vocabulary/note-text.ts';
import type { Note } from '../vocabulary/note.ts';

const fallbackLine = /^(?:RE|QT): ?\n?https?:\/\/\S+$/m;

/** A quote that the quoted author's policy or a block forbids, or whose post is unavailable, stays an ordinary link. */
export async function linkQuote(
  services: FederatingServices,
  context: Context,
  { text, quotedUri }: Note,
): Promise<Pick<PostDetails, 'quote'> & { readonly text: string }> {
  if (quotedUri === undefined) return { text };
  const target = await resolveQuoteTarget(context, (await findObject(services, quotedUri))?.id);
  if (!target.ok || !target.reference || target.failureUnlessRetry)
    return { text: fallbackLine.test(text) || text.includes(quotedUri) ? text : joinParagraphs(text, `RE: ${quotedUri}`) };
  const comment = text.replace(fallbackLine, '').trim();
  return { text: isVisible(comment) ? comment : text, quote: target.reference };
}

/** A new policy comes as an Update that is no edit. */
export async function updateQuotePolicy(context: Context, id: PostId, { quotePolicy: policy, details }: Note): Promise<void> {
  const post = await context.loaders.posts.load(id);
  const isCurrent = post && (details.remote.updatedAt ?? 0) >= (post.remote?.updatedAt ?? 0);
  if (isCurrent && quotePolicyOf(post) !== policy) await setQuotePolicy(context, { id, policy });
}
