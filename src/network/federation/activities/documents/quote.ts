import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { postUrl } from '../../../content/posts/presentation.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { renderQuoteLink } from '../../../model/html/text-html.ts';
import { keptLocal } from '../../stores/objects/kept-local.ts';
import { findObjectUri } from '../../stores/objects/queries.ts';
import type { Document } from '../../protocol/document.ts';
import { objectUri, parseObjectUri } from '../../protocol/local-uris.ts';
import { uriOfUser } from '../../server/local-users.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { findAuthor } from '../../../moderation/administration/queries.ts';
import { hiddenWith } from './missing.ts';

// FEP-044f: Mastodon shows a quote only with an authorization from the quoted author's server. Ours exist for as long as the quote does.

export interface QuoteRow {
  readonly authorId: UserId;
  readonly quotedId: PostId;
  readonly quotedAuthorId: UserId;
  /** From the server of a remote quoted author. */
  readonly approvalUri: string | null;
}

/** Returns undefined if the post quotes nothing or is kept local, or if the quote was revoked. */
export async function findQuoteRow(db: Queryable, postId: PostId): Promise<QuoteRow | undefined> {
  const text = `select author_id as "authorId", quoted_id as "quotedId", quoted_author_id as "quotedAuthorId", uri as "approvalUri"
    from ${live}.quotes left join starling.federation_quote_approvals using (post_id) where post_id = $1 and not ${keptLocal('$1::uuid')}`;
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
  quotedId: PostId,
): Promise<{ properties: Document; html: string } | undefined> {
  const { origin } = services.federation;
  const quoted = await findQuoted(services, postId);
  if (quoted === undefined) return writeWithoutAuthorization(services, quotedId);
  const { remote, id } = quoted.post;
  const uri = remote?.uri ?? objectUri(origin, id);
  const quoteAuthorization = remote ? (quoted.approvalUri ?? undefined) : authorizationUri(origin, postId);
  return {
    properties: { quote: uri, quoteUrl: uri, _misskey_quote: uri, quoteAuthorization },
    html: renderQuoteLink(remote?.url ?? postUrl(contextFor(services, null), quoted.post)),
  };
}

/** Mastodon ignores an Update that merely lacks the quote. It takes one that keeps `quote` without an authorization as a revocation. */
async function writeWithoutAuthorization(services: FederatingServices, quotedId: PostId): ReturnType<typeof writeQuote> {
  const author = await findAuthor(services.database, quotedId);
  if (author === undefined || (await isLocalOnly(services, author.id))) return undefined;
  return { properties: { quote: await findObjectUri(services, quotedId) }, html: '' };
}

/** A direct message keeps its quote only as a link, so the row of its approval names the local post that it quotes. */
async function findQuoteByMessage(
  { database, federation }: FederatingServices,
  id: PostId,
): Promise<Pick<QuoteRow, 'authorId' | 'quotedId'> | undefined> {
  const text = `select uri, sender from starling.federation_quote_approvals join ${live}.messages on messages.id = post_id where post_id = $1`;
  const [row] = await database.query<{ uri: string; sender: UserId }>({ text, values: [id] });
  const quotedId = row && parsePostId(parseObjectUri(federation.origin, row.uri) ?? '');
  return quotedId && { authorId: row.sender, quotedId };
}

export async function getQuoteAuthorization(services: FederatingServices, id: string): Promise<Document | 'hidden' | undefined> {
  const { origin } = services.federation;
  const postId = parsePostId(id);
  const quote = postId && ((await findQuoteRow(services.database, postId)) ?? (await findQuoteByMessage(services, postId)));
  if (!quote) return undefined;
  const quoted = await contextFor(services, quote.authorId).loaders.posts.load(quote.quotedId);
  if (quoted === null) return hiddenWith(services.database, quote.quotedId);
  if (quoted.remote || (await isLocalOnly(services, quoted.author.id))) return undefined;
  return {
    id: authorizationUri(origin, postId),
    type: 'QuoteAuthorization',
    attributedTo: uriOfUser(origin, quoted.author),
    interactingObject: await findObjectUri(services, postId),
    interactionTarget: objectUri(origin, quoted.id),
  };
}
