import type { Context } from '../../../model/context.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { type PageArguments, type Connection, pageRange, toConnection } from '../../../../gateway/connections.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { viewerCanRead } from './read.ts';
import { findCurrentView, canRead } from './access.ts';
import { listPinnedPosts } from '../../pins/service.ts';
import { type AtLeast, waitForAtLeast, waitForLogTail } from '../../../model/read-your-writes.ts';
import { isProduct, viewerOf } from '../../../../gateway/context.ts';
import { readOwnChannelPosts, findDeletedPins, type ChannelEntry, findChannelEntry } from '../queries.ts';
import { postEdge } from '../../../model/rows/edges.ts';
import type { PostActionInput } from '../../posts/input.ts';
import { type ChannelResult, sendToChannel, managerOf } from './send.ts';
import { fail, type Result, type Failure } from '../../../model/result.ts';
import { type PostId, parsePostId } from '../../../model/values/post-id.ts';
import type { UserId } from '../../../../events/ids.ts';

export async function listChannelPins(context: Context, channel: ChannelRow): Promise<PostRow[]> {
  return (await viewerCanRead(context, channel)) ? listPinnedPosts(context, channel.id) : [];
}

export async function listOwnChannelPosts(context: Context, input: PageArguments & AtLeast): Promise<Connection<PostRow>> {
  const { database, logId } = context.services;
  const viewerId = viewerOf(context);
  const range = pageRange(input, 'own-channel-posts', logId);
  await waitForAtLeast(context, ['network'], input.atLeast);
  return toConnection(await readOwnChannelPosts(database, logId, viewerId, range), logId, (row) => postEdge('own-channel-posts', row));
}

export async function pinChannelPost(context: Context, input: PostActionInput & { readonly pinned: boolean }): Promise<ChannelResult> {
  const found = await findManagedPost(context, input.id);
  if (!found.ok) return found;
  const { postId, channelId, isDeleted } = found;
  if (isDeleted) return fail('post-not-found', 'id');
  const deleted = await findDeletedPins(context.services.database, channelId);
  return sendToChannel(
    context,
    channelId,
    { type: 'PinChannelPost', ...managerOf(context), postId, pinned: input.pinned, deleted, logged: true },
    input.commandId,
  );
}

/** Returns the reason why the viewer cannot moderate a post of this channel, if there is one. */
export async function checkManagedPost(context: Context, channelId: UserId | null): Promise<Failure | undefined> {
  const view = channelId && (await findCurrentView(context, channelId));
  if (!view) return fail('post-not-found', 'id');
  if (!isProduct(context) && view.role !== 'MANAGER')
    return fail(canRead(view.channel, view.role) ? 'not-a-channel-manager' : 'post-not-found', 'id');
  return view.channel.status === 'SUSPENDED' ? fail('channel-suspended', 'id') : undefined;
}

async function findManagedPost(context: Context, id: string): Promise<Result<ChannelEntry & { readonly postId: PostId }>> {
  managerOf(context);
  await waitForLogTail(context.services);
  const postId = parsePostId(id);
  const entry = postId && (await findChannelEntry(context.services.database, postId));
  if (!postId || !entry) return fail('post-not-found', 'id');
  return (await checkManagedPost(context, entry.channelId)) ?? { ok: true, postId, ...entry };
}
