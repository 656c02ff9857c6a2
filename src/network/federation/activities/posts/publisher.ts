import type { UserId } from '../../../../events/ids.ts';
import { newlyMentioned } from '../../../content/edits/events.ts';
import { wrap } from '../documents/content.ts';
import { writePost } from '../documents/post.ts';
import { isImported, isWrittenHere, type Outgoing, type Publisher } from '../../delivery/outbox/publisher.ts';
import { publicCollection } from '../../protocol/document.ts';
import { objectUri } from '../../protocol/local-uris.ts';
import { readAudience } from '../../protocol/vocabulary/audience.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { readQuietUntil } from '../../delivery/outbox/checkpoint.ts';
import type { FederatingServices } from '../../server/services.ts';
import { idTimestamp, clockSkewMsMax, type PostId } from '../../../model/values/post-id.ts';
import { isKeptLocal } from '../../stores/objects/kept-local.ts';
import { isSilent } from '../../../content/posts/details.ts';
import { addresseesOf } from '../../../feeds/notifications/recipients.ts';
import { isCustomAudience } from '../../../model/values/audience.ts';

export interface PostJob {
  readonly type: 'Create' | 'Update' | 'Refresh' | 'Delete' | 'Add' | 'Remove';
  readonly postId: PostId;
}

export const postPublisher: Publisher<PostJob> = {
  name: 'post',
  collect({ event, user: sender, time }, { namespace }) {
    const about = (type: PostJob['type'], postId: PostId) => ({ sender, job: { type, postId }, topic: postId });
    const stateOf = (type: PostJob['type'], postId: PostId) => ({ ...about(type, postId), isState: true, postId });
    const retract = (postId: PostId) =>
      ({
        ...about('Delete', postId),
        broadcast: 'everyone',
        isRetraction: true,
        objectCreatedAt: idTimestamp(postId) - clockSkewMsMax,
      }) as const;
    switch (event.type) {
      case 'PostCreated':
        if (isCustomAudience(event.details?.visibility) || isSilent(event) || !isWrittenHere(event.postId, time)) return undefined;
        return { ...about('Create', event.postId), broadcast: 'followers', to: addresseesOf(event, namespace) };
      case 'PostEdited':
        if (isCustomAudience(event.details?.visibility)) return undefined;
        // A migrated post is not sent, but other servers may have fetched it.
        if (event.isCorrection) return { ...stateOf('Update', event.postId), broadcast: 'everyone' };
        return event.history
          ? undefined
          : { ...stateOf('Update', event.postId), broadcast: 'everyone', to: newlyMentioned(event, namespace) };
      case 'PollEnded':
        return postRefresh(sender, event.postId);
      case 'PostDeleted':
        return retract(event.postId);
      // Other servers ignore the audience of an Update, so only a Delete takes a post out of their public timelines.
      case 'PostNarrowed':
        return event.channelId ? undefined : retract(event.postId);
      case 'PostPinned':
      case 'PostUnpinned':
        return {
          ...stateOf(event.type === 'PostPinned' ? 'Add' : 'Remove', event.postId),
          topic: `pin ${event.postId}`,
          broadcast: 'followers',
        };
      default:
        return undefined;
    }
  },
  async write({ type, postId }, { services, context, actor, isRetraction }) {
    const id = objectUri(services.federation.origin, postId);
    if (type === 'Delete')
      return (await isKeptLocal(services.database, postId))
        ? undefined
        : { activity: { type, to: [publicCollection], object: { id, type: 'Tombstone' } } };
    const post = await context.loaders.posts.load(postId);
    if (post === null || isCustomAudience(post.restrictedTo)) return undefined;
    if (type === 'Add' || type === 'Remove') return { activity: { type, object: id, target: `${actor}/featured` } };
    if (type === 'Refresh' && (await predatesFederation(services, post, isRetraction))) return undefined;
    const note = await writePost(services, post);
    return {
      activity: wrap(type === 'Create' ? type : 'Update', note),
      ...(readAudience(note, `${actor}/followers`) === 'followers' && { reveals: postId }),
    };
  },
};

/** An Update that is no edit, such as new totals of a poll. */
export function postRefresh(sender: UserId, postId: PostId): Outgoing<PostJob> {
  return { sender, job: { type: 'Refresh', postId }, topic: postId, broadcast: 'everyone', isState: true, postId };
}

/** Only an edit sends such a post. A retraction must also reach the copies from before a pause or a restore. */
async function predatesFederation(services: FederatingServices, post: PostRow, isRetraction: boolean): Promise<boolean> {
  const since = Math.max(services.federation.firstCommit, isRetraction ? 0 : await readQuietUntil(services));
  return isImported(post) || post.position.commit <= since;
}
