import { isVisible } from '../../../../text/visible-text.ts';
import type { PostDetails } from '../../../content/posts/details.ts';
import { resolveQuoteTarget } from '../../../content/posts/targets.ts';
import type { ReceivedPost } from '../../../content/posts/service/receive.ts';
import type { Context } from '../../../model/context.ts';
import { findObject } from '../../stores/objects/queries.ts';
import type { FederatingServices } from '../../server/services.ts';
import { joinParagraphs } from '../../protocol/vocabulary/note-text.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';

const fallbackLine = /^(?:RE|QT): ?\n?https?:\/\/\S+$/m;

/**
 * A quote whose post is unavailable, or that a block forbids, stays an ordinary link. So does one that the quoted author's policy forbids, unless
 * their own server can approve it.
 */
export async function linkQuote(
  services: FederatingServices,
  context: Context,
  { quotedUri, quoteApproval }: Note,
): Promise<Pick<PostDetails, 'quote'> & Pick<ReceivedPost, 'holdsQuote'>> {
  const id = quotedUri === undefined ? undefined : (await findObject(services, quotedUri))?.id;
  const target = await resolveQuoteTarget(context, id);
  if (id === undefined || !target.ok || !target.reference) return {};
  const quoted = await context.loaders.posts.load(id);
  if (quoteApproval && quoted?.remote && quoted.author.id !== context.viewerId) return { quote: target.reference, holdsQuote: true };
  return target.failureUnlessRetry ? {} : { quote: target.reference };
}

/** The text of a post, with a link to the post that it quotes unless that is attached. */
export function textWithQuote({ text, quotedUri }: Note, isAttached: boolean): string {
  if (quotedUri === undefined) return text;
  if (!isAttached) return fallbackLine.test(text) || text.includes(quotedUri) ? text : joinParagraphs(text, `RE: ${quotedUri}`);
  const comment = text.replace(fallbackLine, '').trim();
  return isVisible(comment) ? comment : text;
}
