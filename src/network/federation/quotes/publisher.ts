import type { PostId } from '../../model/post-id.ts';
import { findAuthor } from '../../moderation/administration/queries.ts';
import { audienceOf, writePost } from '../documents/post.ts';
import { enqueueActivities } from '../outbox/enqueue.ts';
import { isWrittenHere, type Publisher, type Reaction } from '../outbox/publisher.ts';
import { postPublisher, postRefresh } from '../posts/publisher.ts';
import type { Document } from '../protocol/document.ts';
import { objectUri } from '../protocol/local-uris.ts';
import { authorizationUri } from '../documents/quote.ts';

type QuoteJob =
  | { readonly type: 'request' | 'revoke'; readonly postId: PostId }
  /** Without `postId`, the request is rejected. */
  | { readonly type: 'answer'; readonly request: Document; readonly postId: PostId | undefined };

export const requestSuffix = '/quote-request';

export const quotePublisher: Publisher<QuoteJob> = {
  name: 'quote',
  collect({ event, user: sender, time }, { database }) {
    if (event.type === 'PostCreated' && event.details?.quote && !event.history && isWrittenHere(event.postId, time))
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
      return { activity: { type: 'Delete', object: { id: authorizationUri(origin, job.postId), type: 'Tombstone' } } };
    const post = await context.loaders.posts.load(job.postId);
    const note = post && (await writePost(services, post));
    if (!post || !note?.['quote']) return undefined;
    // The quoted author need not be in the audience of a followers-only post.
    const instrument = (await audienceOf(services, post)) === 'followers' ? note['id'] : note;
    return { activity: { id: objectUri(origin, post.id) + requestSuffix, type: 'QuoteRequest', object: note['quote'], instrument } };
  },
};

/** The quoting post's own audience learns of a revocation from an Update. */
export const refreshRevokedQuote: Reaction = ({ event }, services) =>
  event.type === 'QuoteRevoked'
    ? findAuthor(services.database, event.postId).then(
        (author) => author && enqueueActivities(services, postPublisher, postRefresh(author.id, event.postId)),
      )
    : undefined;
