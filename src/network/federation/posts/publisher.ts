import type { UserId } from '../../../events/ids.ts';
import { newlyMentioned } from '../../content/edits/events.ts';
import { addresseesOf } from '../../feeds/timelines/subscriptions/delivery-event.ts';
import { clockSkewMsMax, idTimestamp } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import { wrap } from '../documents/content.ts';
import { writePost } from '../documents/post.ts';
import type { Outgoing, Publisher } from '../outbox/publisher.ts';
import { publicCollection } from '../protocol/document.ts';
import { objectUri } from '../protocol/local-uris.ts';
import { readAudience } from '../vocabulary/audience.ts';

export interface PostJob {
  readonly type: 'Create' | 'Update' | 'Delete' | 'Add' | 'Remove';
  readonly postId: PostId;
}

export const postPublisher: Publisher<PostJob> = {
  name: 'post',
  collect({ event, user: sender, time }, { namespace }) {
    switch (event.type) {
      case 'PostCreated':
        if (event.history || !isWrittenHere(event.postId, time)) return undefined;
        return { sender, job: { type: 'Create', postId: event.postId }, broadcast: 'followers', to: addresseesOf(event, namespace) };
      case 'PostEdited':
        return event.history ? undefined : { ...postUpdate(sender, event.postId), to: newlyMentioned(event, namespace) };
      case 'PollEnded':
      case 'QuotePolicyChanged':
        return postUpdate(sender, event.postId);
      case 'PostDeleted':
        return { sender, job: { type: 'Delete', postId: event.postId }, broadcast: 'everyone', isRetraction: true };
      case 'PostPinned':
      case 'PostUnpinned':
        return { sender, job: { type: event.type === 'PostPinned' ? 'Add' : 'Remove', postId: event.postId }, broadcast: 'followers' };
      default:
        return undefined;
    }
  },
  async write({ type, postId }, { services, context, actor }) {
    const id = objectUri(services.federation.origin, postId);
    if (type === 'Delete') return { activity: { type, to: [publicCollection], object: { id, type: 'Tombstone' } } };
    const post = await context.loaders.posts.load(postId);
    if (post === null) return undefined;
    if (type === 'Add' || type === 'Remove') return { activity: { type, object: id, target: `${actor}/featured` } };
    const note = await writePost(services, post);
    return { activity: wrap(type, note), ...(readAudience(note, `${actor}/followers`) === 'followers' && { reveals: postId }) };
  },
};

export const postUpdate = (sender: UserId, postId: PostId): Outgoing<PostJob> => ({
  sender,
  job: { type: 'Update', postId },
  broadcast: 'everyone',
});

/** The id of an imported or remote post carries an older time than its commit. */
export const isWrittenHere = (id: string, committedAt: number): boolean => committedAt - idTimestamp(id as PostId) < clockSkewMsMax;
