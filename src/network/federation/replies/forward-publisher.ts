import { isPublicOrUnlisted } from '../../content/posts/details.ts';
import { getLine } from '../../content/threads/service/read.ts';
import type { PostId } from '../../model/post-id.ts';
import type { Publisher } from '../outbox/publisher.ts';
import { publicCollection } from '../protocol/document.ts';
import { objectUri } from '../protocol/local-uris.ts';
import { contextFor } from '../server/services.ts';

/**
 * Tells the servers of a local author's followers about a remote reply. The activity names the reply and has none of its content: GoToSocial and
 * Starling fetch it from its own server. Mastodon ignores a forwarded activity that its actor has not signed, and reads `replies` instead.
 */
export const forwardPublisher: Publisher<{ readonly postId: PostId }> = {
  name: 'forwarded reply',
  collect({ event }) {
    if (event.type !== 'PostCreated' || !event.inReplyTo || !event.details?.remote || event.history) return undefined;
    return isPublicOrUnlisted(event.details)
      ? { sender: event.inReplyTo.authorId, job: { postId: event.postId }, broadcast: 'followers' }
      : undefined;
  },
  async write({ postId }, { services, context, actor }) {
    const visitor = contextFor(services, null);
    const [reply, seenByAuthor, { hidden }] = await Promise.all([
      visitor.loaders.posts.load(postId),
      context.loaders.posts.load(postId),
      getLine(visitor, postId),
    ]);
    const parent = reply?.inReplyTo && (await visitor.loaders.posts.load(reply.inReplyTo));
    if (!parent || !reply.remote || !reply.author.remote || !seenByAuthor || hidden) return undefined;
    const attributedTo = reply.author.remote.uri;
    const object = { id: reply.remote.uri, type: 'Note', attributedTo, inReplyTo: objectUri(services.federation.origin, parent.id) };
    return { activity: { type: 'Create', actor: attributedTo, to: [`${actor}/followers`], cc: [publicCollection], object } };
  },
};
