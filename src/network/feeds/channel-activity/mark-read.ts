import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { checkPositionExists, parseCursor } from '../../../gateway/cursors.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { checkMembership } from '../../content/channels/service/access.ts';
import type { Context } from '../../model/context.ts';
import { fail, type Result } from '../../model/result.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { parseChannelId } from '../../model/values/channel.ts';
import { parsePostId, type PostId } from '../../model/values/post-id.ts';
import { advanceAllChannelMarkers, advanceChannelMarker, markPosts } from './markers.ts';

// Reading a post also reads its notification, so these use cases wake the subscriptions of both.

/** @throws UNAUTHENTICATED, CURSOR_INVALID */
export async function markChannelRead(
  context: Context,
  { id, upTo }: { readonly id: string; readonly upTo?: string | null },
): Promise<Result<{ readonly channelId: UserId }>> {
  const { services } = context;
  const viewerId = viewerOf(context);
  const channelId = parseChannelId(id);
  if (channelId === undefined) return fail('channel-not-found', 'id');
  const refusal = await checkMembership(context, channelId, 'id');
  if (refusal) return refusal;
  const chosen = typeof upTo === 'string' ? parseCursor(`user/${channelId}`, upTo, services.logId) : undefined;
  // The marker never moves back, so a position beyond the log would mark future posts as read.
  if (chosen) await checkPositionExists(services, chosen);
  const position = chosen ?? (await services.logTail());
  if (position && (await advanceChannelMarker(services.database, viewerId, channelId, position))) {
    services.channelWatchers.publishRead(viewerId, channelId);
    await (chosen ? services.readWatchers.changes.announce(viewerId) : services.readWatchers.publish(viewerId));
  }
  return { ok: true, channelId };
}

/** @throws UNAUTHENTICATED */
export async function markAllChannelsRead(context: Context): Promise<Result> {
  const { services } = context;
  const viewerId = viewerOf(context);
  const tail = await services.logTail();
  if (tail) await advanceAllChannelMarkers(services.database, viewerId, tail);
  services.channelWatchers.publishRead(viewerId, null);
  await services.readWatchers.publish(viewerId);
  return { ok: true };
}

/**
 * Ignores the posts that are not unread for the viewer, so the result reveals nothing about them.
 * @throws UNAUTHENTICATED, BAD_USER_INPUT
 */
export async function markPostsRead(context: Context, ids: readonly string[]): Promise<Result> {
  viewerOf(context);
  const postIds = ids.length > limits.pageSizeMax ? [] : ids.flatMap((id) => parsePostId(id) ?? []);
  if (postIds.length < ids.length) throw badUserInput(`"ids" must be the ids of at most ${limits.pageSizeMax} posts.`);
  await mark(context, [...new Set(postIds)]);
  return { ok: true };
}

/** Outside channels, it would cost every like a query, although few of those posts can be unread. */
export async function markReadByReaction(context: Context, { id, channel }: Pick<PostRow, 'id' | 'channel'>): Promise<void> {
  if (channel === undefined) return;
  await mark(context, [id]).catch((error: unknown) => context.services.logger.warn({ err: error }, 'could not mark a post as read'));
}

async function mark(context: Context, postIds: readonly PostId[]): Promise<void> {
  const { database, channelWatchers, readWatchers } = context.services;
  const viewerId = viewerOf(context);
  const threads = await markPosts(database, viewerId, postIds);
  for (const channelId of new Set(threads.flatMap((thread) => thread.channelId ?? []))) channelWatchers.publishRead(viewerId, channelId);
  if (threads.some(({ mayHaveNotified }) => mayHaveNotified)) await readWatchers.publish(viewerId);
}
