import DataLoader from 'dataloader';
import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { checkPositionExists, parseCursor } from '../../../gateway/cursors.ts';
import { checkMembership } from '../../content/channels/service/access.ts';
import { isEmpty, type Rules } from '../../graph/filters/rules.ts';
import type { Context } from '../../model/context.ts';
import { fail, type Result } from '../../model/result.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { parseChannelId } from '../../model/values/channel.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { omitMutedWords } from './muted-words.ts';
import { advanceReadMarker, findLatestPosts, findUnreadPosts, type ChannelPosts } from './queries.ts';

export interface ChannelActivity {
  readonly channelId: UserId;
  readonly unreadCount: number;
  /** Null if there is none, or if there may be older ones than were counted. */
  readonly oldestUnreadPostId: PostId | null;
}

/** Null unless the viewer is a member and the channel is active. */
export async function getActivity(context: Context, channelId: UserId): Promise<ChannelActivity | null> {
  const { database } = context.services;
  if (context.viewerId === null) return null;
  const unread = await loadPosts(context, 'unread channel posts', channelId, (viewer, ids) => findUnreadPosts(database, viewer, ids));
  if (unread === null) return null;
  const { length } = unread.postIds;
  return { channelId, unreadCount: length, oldestUnreadPostId: (length < limits.channelUnreadMax && unread.postIds.at(-1)) || null };
}

export async function getLatestPost(context: Context, channelId: UserId): Promise<PostRow | null> {
  const latest = await loadPosts(context, 'latest channel posts', channelId, (viewer, ids, rules) =>
    findLatestPosts(context.services.database, viewer, ids, isEmpty(rules) ? 1 : limits.channelUnreadMax),
  );
  const postId = latest?.postIds[0];
  return postId ? context.loaders.posts.load(postId) : null;
}

/** Calls `find` once for all the channels of a page. */
function loadPosts(
  context: Context,
  name: string,
  channelId: UserId,
  find: (viewer: UserId, channelIds: readonly UserId[], rules: Rules) => Promise<ChannelPosts[]>,
): Promise<ChannelPosts | null> {
  const { services, loaders } = context;
  const viewer = viewerOf(context);
  const read = async (ids: readonly UserId[]) => {
    const rules = await services.mutedWords.rulesFor(viewer);
    const found = await omitMutedWords(services, viewer, rules, await find(viewer, ids, rules));
    return ids.map((id) => found.find((channel) => channel.id === id) ?? null);
  };
  // Without a cache, each of several mutations in one request sees its own change.
  return loaders.once(name, () => new DataLoader(read, { cache: false })).load(channelId);
}

/** @throws UNAUTHENTICATED, CURSOR_INVALID */
export async function markChannelRead(
  context: Context,
  { id, upTo }: { readonly id: string; readonly upTo: string },
): Promise<Result<{ readonly channelId: UserId }>> {
  const { services } = context;
  const viewerId = viewerOf(context);
  const channelId = parseChannelId(id);
  if (channelId === undefined) return fail('channel-not-found', 'id');
  const refusal = await checkMembership(context, channelId, 'id');
  if (refusal) return refusal;
  const position = parseCursor(`user/${channelId}`, upTo, services.logId);
  // The marker never moves back, so a position beyond the log would mark future posts as read.
  await checkPositionExists(services, position);
  if (await advanceReadMarker(services.database, viewerId, channelId, position)) services.channelWatchers.publishRead(viewerId, channelId);
  return { ok: true, channelId };
}
