import { toIsoTime } from '../../../../platform/iso-time.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { shortHash } from '../../stores/actors/commands.ts';
import { findObjectUri } from '../../stores/objects/queries.ts';
import type { Publisher } from '../../delivery/outbox/publisher.ts';
import { activityUri } from '../../protocol/local-uris.ts';
import { uriOfUser } from '../../server/local-users.ts';
import { contextFor } from '../../server/services.ts';
import { writeAudience } from '../../protocol/vocabulary/audience.ts';

interface RepostJob {
  readonly postId: PostId;
  readonly isUndo: boolean;
}

export const repostPublisher: Publisher<RepostJob> = {
  name: 'repost',
  collect({ event, user }) {
    if (event.type !== 'PostReposted' && event.type !== 'RepostUndone') return undefined;
    const isUndo = event.type === 'RepostUndone';
    if (!isUndo && event.originalTime !== undefined) return undefined;
    const { postId } = event;
    return {
      sender: user,
      job: { postId, isUndo },
      topic: `repost ${postId}`,
      broadcast: 'followers',
      to: [event.authorId],
      isRetraction: isUndo,
    };
  },
  async write({ postId, isUndo }, { services, context, actor, place, time }) {
    // An Undo must repeat the id of its Announce, so both derive it from the repost's position. A migrated repost had no Announce.
    const [entry] = await services.database.query<{ place: string; ended: string | null }>({
      text: `select place, ended from ${live}.entries
        where post_id = $1 and reposted and not is_migrated_repost and owner_id = $2 and $3 in (place, ended)`,
      values: [postId, context.viewerId, place],
    });
    const object = await findObjectUri(services, postId);
    if (entry === undefined || object === undefined || (!isUndo && entry.ended !== null)) return undefined;
    const announce = { id: activityUri(actor, shortHash(`${postId} ${entry.place}`)), type: 'Announce', actor, object };
    if (isUndo) return { activity: { type: 'Undo', ...writeAudience('public', actor, []), published: toIsoTime(time), object: announce } };
    const seen = await context.loaders.posts.load(postId);
    const post = seen?.author.remote?.hiddenFromVisitors ? seen : await contextFor(services, null).loaders.posts.load(postId);
    if (post === null || (await isLocalOnly(services, post.author.id))) return undefined;
    return {
      activity: {
        ...announce,
        ...writeAudience('public', actor, [uriOfUser(services.federation.origin, post.author)]),
        published: toIsoTime(time),
      },
    };
  },
};
