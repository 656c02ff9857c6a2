import { isPublicOrUnlisted } from '../../../content/posts/details.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { findReplyGroup } from '../documents/group-audience.ts';
import { wrap } from '../documents/content.ts';
import { writePost } from '../documents/post.ts';
import { isWrittenHere, type Publisher } from '../../delivery/outbox/publisher.ts';

/** Sends a local reply to the group in which its thread is. Edits and the deletion follow like those of any post that has reached a server. */
export const groupReplyPublisher: Publisher<{ readonly postId: PostId }> = {
  name: 'group reply',
  collect({ event, user: sender, time }, services) {
    if (event.type !== 'PostCreated' || !event.inReplyTo || event.history || !isWrittenHere(event.postId, time)) return undefined;
    if (!isPublicOrUnlisted(event.details)) return undefined;
    const job = { postId: event.postId };
    return findReplyGroup(services, event.inReplyTo.postId).then(
      (group) => group && { sender, job, topic: job.postId, to: [group.userId] },
    );
  },
  async write({ postId }, { services, context }) {
    const post = await context.loaders.posts.load(postId);
    const note = post && (await writePost(services, post));
    return note?.['audience'] ? { activity: { ...wrap('Create', note), audience: note['audience'] } } : undefined;
  },
};
