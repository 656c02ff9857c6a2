import type { UserId } from '../../../../events/ids.ts';
import { isPublicOrUnlisted } from '../../../content/posts/details.ts';
import { getLine } from '../../../content/threads/service/read.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import type { Publisher, Written } from '../../delivery/outbox/publisher.ts';
import { publicCollection, hostOf, type Document } from '../../protocol/document.ts';
import { objectUri } from '../../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';

// The servers of a local author's followers are told about remote replies, and about their edits and deletions. Such an activity names the reply
// and has none of its content, because nobody could trust that: GoToSocial and Starling fetch the reply from its own server. GoToSocial ignores
// the Delete. Mastodon ignores every forwarded activity that its actor has not signed, and reads `replies` instead.

type Job =
  | { readonly type: 'Create' | 'Update'; readonly postId: PostId }
  | { readonly type: 'Delete'; readonly uri: string; readonly authorUri: string };

export const forwardPublisher: Publisher<Job> = {
  name: 'forwarded reply',
  collect({ event }, services) {
    if ((event.type !== 'PostCreated' && event.type !== 'PostEdited') || !event.details?.remote) return undefined;
    if (event.history || !isPublicOrUnlisted(event.details)) return undefined;
    const { postId } = event;
    if (event.type === 'PostCreated')
      return (
        event.inReplyTo && { sender: event.inReplyTo.authorId, job: { type: 'Create', postId }, topic: postId, broadcast: 'followers' }
      );
    return findForwarder(services, postId).then(
      (sender) => sender && { sender, job: { type: 'Update', postId }, topic: postId, broadcast: 'followers' },
    );
  },
  async write(job, { services, context, actor, place }) {
    const addressed = { type: job.type, to: [`${actor}/followers`], cc: [publicCollection] };
    // GoToSocial responds with status 500 to an Update or a Delete whose id is on another host than its object.
    const idFor = (uri: string) => `${uri}#forwarded-${place}`;
    if (job.type === 'Delete') return forwarded(job.uri, { ...addressed, id: idFor(job.uri), actor: job.authorUri, object: job.uri });

    const visitor = contextFor(services, null);
    const [reply, seenByAuthor, { hidden }] = await Promise.all([
      visitor.loaders.posts.load(job.postId),
      context.loaders.posts.load(job.postId),
      getLine(visitor, job.postId),
    ]);
    const parent = reply?.inReplyTo && (await visitor.loaders.posts.load(reply.inReplyTo));
    if (!parent || !reply.remote || !reply.author.remote || !seenByAuthor || hidden) return undefined;
    const [id, attributedTo] = [reply.remote.uri, reply.author.remote.uri];
    const object = { id, type: 'Note', attributedTo, inReplyTo: objectUri(services.federation.origin, parent.id) };
    return forwarded(id, { ...addressed, ...(job.type === 'Update' && { id: idFor(id) }), actor: attributedTo, object });
  },
};

/** The reply's own server knows it already. Some others refuse every activity that its actor has not signed. */
const forwarded = (uri: string, activity: Document): Written => ({ activity, exceptHost: hostOf(uri), ifRefused: 'drop' });

/** Call this before a remote post is deleted, because its URI is forgotten then. */
export async function forwardDeletion(services: FederatingServices, postId: PostId, uri: string, authorUri: string): Promise<void> {
  const sender = await findForwarder(services, postId);
  if (sender)
    await enqueueActivities(services, forwardPublisher, {
      sender,
      job: { type: 'Delete', uri, authorUri },
      topic: postId,
      broadcast: 'everyone',
      isRetraction: true,
    });
}

/** The local author of a reply's parent, unless one of the two posts is followers-only. */
async function findForwarder({ database }: FederatingServices, postId: PostId): Promise<UserId | undefined> {
  const text = `select users.id from ${live}.posts reply join ${live}.users on users.id = reply.parent_author_id
    where reply.id = $1 and host is null and not reply.closed
      and not exists (select from ${live}.posts parent where parent.id = reply.in_reply_to and parent.closed)`;
  return (await database.query<{ id: UserId }>({ name: 'reply-forwarder', text, values: [postId] }))[0]?.id;
}
