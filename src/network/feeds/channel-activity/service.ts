import DataLoader from 'dataloader';
import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { isEmpty, type Rules } from '../../graph/filters/rules.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { omitMutedWords } from './muted-words.ts';
import { findLatestPosts, findUnreadPosts, type ChannelPosts } from './queries.ts';
import { findThreadsWithUnreadReplies } from './thread-queries.ts';

export interface ChannelActivity {
  readonly channelId: UserId;
  /** The unread first posts of threads, newest first. */
  readonly postIds: readonly PostId[];
}

/** Null unless the viewer is a member and the channel is active. */
export async function getActivity(context: Context, channelId: UserId): Promise<ChannelActivity | null> {
  const { database } = context.services;
  if (context.viewerId === null) return null;
  const unread = await loadPosts(context, 'unread channel posts', channelId, (viewer, ids) => findUnreadPosts(database, viewer, ids));
  return unread && { channelId, postIds: unread.postIds };
}

/** Null if there is none, or if there may be older ones than were counted. */
export const oldestUnreadPostOf = ({ postIds }: ChannelActivity): PostId | null =>
  (postIds.length < limits.channelUnreadMax && postIds.at(-1)) || null;

/** The ids of the threads that have an unread first post or reply, with the newest such post first. */
export async function listUnreadThreads(context: Context, { channelId, postIds }: ChannelActivity): Promise<PostId[]> {
  const { services, loaders } = context;
  const viewer = viewerOf(context);
  const read = async (ids: readonly UserId[]) => {
    const rules = await services.mutedWords.rulesFor(viewer);
    const found = await findThreadsWithUnreadReplies(services.database, viewer, [...new Set(ids)], examinedWith(rules));
    const threads = await omitMutedWords(services, viewer, rules, found);
    return ids.map((id) => threads.filter((thread) => thread.channelId === id));
  };
  const replied = await loaders.once('unread replies', () => new DataLoader(read, { cache: false })).load(channelId);
  const newestByThread = new Map(postIds.map((id) => [id, id]));
  for (const thread of replied) if (thread.postIds[0]) newestByThread.set(thread.threadId, thread.postIds[0]);
  // Ids begin with their time.
  const newestFirst = [...newestByThread].toSorted(([, one], [, other]) => (one < other ? 1 : -1));
  return newestFirst.slice(0, limits.channelUnreadMax).map(([threadId]) => threadId);
}

export async function getLatestPost(context: Context, channelId: UserId): Promise<PostRow | null> {
  const latest = await loadPosts(context, 'latest channel posts', channelId, (viewer, ids, rules) =>
    findLatestPosts(context.services.database, viewer, ids, examinedWith(rules)),
  );
  const postId = latest?.postIds[0];
  return postId ? context.loaders.posts.load(postId) : null;
}

/** How many posts to read in order to find the newest one that the viewer's muted words leave. */
const examinedWith = (rules: Rules): number => (isEmpty(rules) ? 1 : limits.channelUnreadMax);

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
