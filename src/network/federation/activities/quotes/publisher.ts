import type { PostId } from '../../../model/values/post-id.ts';
import { findAuthor } from '../../../moderation/administration/queries.ts';
import { audienceOf, writePost } from '../documents/post.ts';
import { isKeptLocal } from '../../stores/objects/kept-local.ts';
import { isWrittenHere, type Publisher } from '../../delivery/outbox/publisher.ts';
import { haveSameOrigin, uriOf, urisOf, type Document } from '../../protocol/document.ts';
import { objectUri } from '../../protocol/local-uris.ts';
import { authorizationUri, findQuoteRow, type QuoteRow } from '../documents/quote.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { renderQuoteLink } from '../../../model/html/text-html.ts';
import type { FederatingServices } from '../../server/services.ts';
import { ignoreFetchFailure, isTemporary } from '../../delivery/tasks/task.ts';
import { statesQuotePolicy } from '../../protocol/vocabulary/interaction-policy.ts';
import { isCustomAudience } from '../../../model/values/audience.ts';

type QuoteJob =
  | { readonly type: 'request' | 'revoke'; readonly postId: PostId }
  /** Without `postId`, the request is rejected. */
  | { readonly type: 'answer'; readonly request: Document; readonly postId: PostId | undefined };

export const requestSuffix = '/quote-request';

export const quotePublisher: Publisher<QuoteJob> = {
  name: 'quote',
  collect({ event, user: sender, time }, { database }) {
    if (
      event.type === 'PostCreated' &&
      event.details?.quote &&
      !isCustomAudience(event.details.visibility) &&
      !event.history &&
      isWrittenHere(event.postId, time)
    )
      return { sender, job: { type: 'request', postId: event.postId }, to: [event.details.quote.authorId] };
    if (event.type !== 'QuoteRevoked') return undefined;
    const job = { type: 'revoke', postId: event.postId } as const;
    return findAuthor(database, event.postId).then(
      (author) => author && { sender, job, to: [author.id], broadcast: 'followers', isRetraction: true },
    );
  },
  async write(job, { services, context }) {
    const { origin } = services.federation;
    if (job.type === 'answer') {
      const result = job.postId && authorizationUri(origin, job.postId);
      return { activity: { type: result ? 'Accept' : 'Reject', object: job.request, result } };
    }
    if (job.type === 'revoke')
      return (await isKeptLocal(services.database, job.postId))
        ? undefined
        : { activity: { type: 'Delete', object: { id: authorizationUri(origin, job.postId), type: 'Tombstone' } } };
    const post = await context.loaders.posts.load(job.postId);
    const [note, row] = await Promise.all([post && writePost(services, post), findQuoteRow(services.database, job.postId)]);
    const object = uriOf(note?.['quote']);
    if (!post || !note || !row || object === undefined || !(await answersRequests(services, object))) return undefined;
    const instrument = (await audienceOf(services, post)) === 'followers' ? await writeRestricted(services, note, row) : note;
    return { activity: { id: objectUri(origin, post.id) + requestSuffix, type: 'QuoteRequest', object, instrument } };
  },
};

/** A server that states no policy does not know the request, and may fail on it. If the fetch fails, the delivery shows whether the server is up. */
async function answersRequests({ federation }: FederatingServices, uri: string): Promise<boolean> {
  return federation.client
    .fetchDocument(uri)
    .then(statesQuotePolicy, (error: unknown) => isTemporary(error) || Boolean(ignoreFetchFailure(error)));
}

/**
 * The quoted author need not be in the audience of a followers-only post, but their server approves only a post that it has. If nobody there
 * receives the post, that server gets one without its content.
 */
async function writeRestricted({ database }: FederatingServices, note: Document, { authorId, quotedAuthorId }: QuoteRow): Promise<unknown> {
  const { id, attributedTo, published, to, cc, quote } = note;
  const text = `select from ${live}.follows join ${live}.remote_actors on user_id = follower
    where followee = $1 and server = (select server from ${live}.remote_actors where user_id = $2) limit 1`;
  const isAddressed = urisOf(cc).some((uri) => haveSameOrigin(uri, uriOf(quote)!));
  if (isAddressed || (await database.query({ text, values: [authorId, quotedAuthorId] })).length > 0) return id;
  return { id, type: 'Note', attributedTo, published, to, quote, content: renderQuoteLink(uriOf(quote)!) };
}
