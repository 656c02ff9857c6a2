import { unpackPosition, type Position } from '../../../../events/position.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { asEntry } from '../../../model/rows/entry-row.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { findEntryAt, findLastPositionBefore } from '../position-queries.ts';
import { loadPackedPositions } from '../summary-queries.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { toNewPostRow } from '../new-row.ts';
import { userStreamOf } from '../../../../events/ids.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { loadViewer } from '../../../model/viewer.ts';

// These use cases serve APIs that identify posts by their position in the log, as the Mastodon API does.

/** The post or repost at a position, if the viewer may see it. A repost is the original post with an `entry`. */
export async function getEntryAt({ services, loaders, viewerId }: Context, position: Position): Promise<PostRow | null> {
  const entry = await findEntryAt(services.database, position);
  if (entry === undefined) return null;
  const { postId, repostedBy } = entry;
  const post = await loaders.posts.load(postId);
  if (!post || !repostedBy) return post;
  const [reposter, relation] = await Promise.all([loaders.users.load(repostedBy), viewerId && loaders.relations.load(repostedBy)]);
  return !reposter || relation?.blocks || relation?.blockedBy ? null : asEntry(post, position, repostedBy);
}

/** The position of the last post or repost before `time`, or the start of the log if there is none. */
export function lastPositionBefore(time: number, { database, logId }: NetworkServices): Promise<Position> {
  return findLastPositionBefore(database, logId, time);
}

/** The log positions of a post and of its author's registration. Returns null if the viewer may not see the post. */
export async function getPostPositions(
  context: Context,
  id: PostId,
): Promise<{ readonly post: Position; readonly author: Position } | null> {
  const { logId } = context.services;
  const { cache } = context.loaders;
  if (cache) {
    const post = await cache.post(context.viewerId, id);
    return post && { post: post.position, author: unpackPosition(logId, (await cache.accountSummary(post.author.id)).place) };
  }
  const { place, author_place } = await loadPackedPositions(id, context);
  return place === null ? null : { post: unpackPosition(logId, place), author: unpackPosition(logId, author_place) };
}

/** Reads the viewer's new post from the log. Use it when the read model has not caught up yet. */
export async function getOwnPostFromLog(context: Context, position: Position): Promise<PostRow | null> {
  const { evidenceLog } = context.services;
  const viewerId = viewerOf(context);
  const [recorded, author] = await Promise.all([evidenceLog.commitAt(position), loadViewer({ ...context, viewerId })]);
  if (author === null) throw apiError('UNAUTHENTICATED');
  if (recorded?.stream !== userStreamOf(viewerId)) return null;
  const event = recorded.events[position.index];
  return event?.type === 'PostCreated' ? toNewPostRow(event, author, position, recorded.time) : null;
}
