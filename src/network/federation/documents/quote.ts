import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { postUrl } from '../../content/posts/presentation.ts';
import { isLocalOnly } from '../../identity/privacy/reach.ts';
import { live } from '../../model/live-schema.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';
import type { PostRow } from '../../model/post-row.ts';
import { renderQuoteLink } from '../../model/text-html.ts';
import { findObjectUri } from '../objects/queries.ts';
import type { Document } from '../protocol/document.ts';
import { objectUri } from '../protocol/local-uris.ts';
import { uriOfUser } from '../server/local-users.ts';
import { contextFor, type FederatingServices } from '../server/services.ts';

// FEP-044f: Mastodon shows a quote only with an authorization from the quoted author's server. Ours exist for as long as the quote does.

interface QuoteRow {
  readonly authorId: UserId;
  readonly quotedId: PostId;
  readonly quotedAuthorId: UserId;
  /** From the server of a remote quoted author. */
  readonly approvalUri: string | null;
}

/** Returns undefined if the post quotes nothing, or the quote was revoked. */
export async function findQuoteRow(db: Queryable, postId: PostId): Promise<QuoteRow | undefined> {
  const text = `select author_id as "authorId", quoted_id as "quotedId", quoted_author_id as "quotedAuthorId", uri as "approvalUri"
    from ${live}.quotes left join starling.federation_quote_approvals using (post_id) where post_id = $1`;
  return (await db.query<QuoteRow>({ name: 'federated-quote', text, values: [postId] }))[0];
}

export const authorizationUri = (origin: string, postId: PostId): string => `${origin}/quote-authorizations/${postId}`;

async function findQuoted(services: FederatingServices, postId: PostId): Promise<(QuoteRow & { readonly post: PostRow }) | undefined> {
  const row = await findQuoteRow(services.database, postId);
  const post = row && (await contextFor(services, row.authorId).loaders.posts.load(row.quotedId));
  return post && !(await isLocalOnly(services, post.author.id)) ? { ...row, post } : undefined;
}

/** The properties of a quoting post, and a link for servers that do not know them. */
export async function writeQuote(
  services: FederatingServices,
  postId: PostId,
): Promise<{ properties: Document; html: string } | undefined> {
  const { origin } = services.federation;
  const quoted = await findQuoted(services, postId);
  if (quoted === undefined) return undefined;
  const { remote, id } = quoted.post;
  const uri = remote?.uri ?? objectUri(origin, id);
  const quoteAuthorization = remote ? (quoted.approvalUri ?? undefined) : authorizationUri(origin, postId);
  return {
    properties: { quote: uri, quoteUrl: uri, _misskey_quote: uri, quoteAuthorization },
    html: renderQuoteLink(remote?.url ?? postUrl(contextFor(services, null), quoted.post)),
  };
}

export async function getQuoteAuthorization(services: FederatingServices, id: string): Promise<Document | undefined> {
  const { origin } = services.federation;
  const postId = parsePostId(id);
  const quoted = postId && (await findQuoted(services, postId));
  if (!quoted || quoted.post.remote) return undefined;
  return {
    id: authorizationUri(origin, postId),
    type: 'QuoteAuthorization',
    attributedTo: uriOfUser(origin, quoted.post.author),
    interactingObject: await findObjectUri(services, postId),
    interactionTarget: objectUri(origin, quoted.quotedId),
  };
}
