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
import { type ChannelResult, canLog, sendToChannel, managerOf } from './send.ts';
import { fail, type Result, toResult } from '../../../model/result.ts';
import { type PostId, parsePostId } from '../../../model/values/post-id.ts';
import { parseModerationText } from '../../../model/values/moderation-text.ts';
import { parseClientCommandId, sendCommand } from '../../../../gateway/send-command.ts';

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
    { type: 'PinChannelPost', ...managerOf(context), postId, pinned: input.pinned, deleted, ...(canLog(context) && { logged: true }) },
    input.commandId,
  );
}

/**
 * Removing a post again succeeds, so the author's actor gets no idempotency key that could collide with their own.
 * @throws BAD_USER_INPUT
 */
export async function removeChannelPost(
  context: Context,
  { id, commandId, reason: entered }: PostActionInput & { readonly reason?: string | null | undefined },
): Promise<Result<{ readonly deletedId: PostId }>> {
  const key = parseClientCommandId(commandId);
  const reason = parseModerationText(entered, 'reason');
  const found = await findManagedPost(context, id);
  if (!found.ok) return found;
  const { postId, authorId, channelId } = found;
  const { by: managerId } = managerOf(context);
  const notice = managerId !== authorId && { channelId, ...(reason && { reason }) };
  const reply = await sendCommand(
    context,
    { type: 'RemoveChannelPost', postId, ...(managerId && { managerId }), byOperator: true, ...notice },
    null,
    authorId,
  );
  return { ...toResult(reply, 'id', { deletedId: postId }), ...key };
}

async function findManagedPost(context: Context, id: string): Promise<Result<ChannelEntry & { readonly postId: PostId }>> {
  managerOf(context);
  await waitForLogTail(context.services);
  const postId = parsePostId(id);
  const entry = postId && (await findChannelEntry(context.services.database, postId));
  const view = entry && (await findCurrentView(context, entry.channelId));
  if (!postId || !entry || !view) return fail('post-not-found', 'id');
  if (!isProduct(context) && view.role !== 'MANAGER')
    return fail(canRead(view.channel, view.role) ? 'not-a-channel-manager' : 'post-not-found', 'id');
  return view.channel.status === 'SUSPENDED' ? fail('channel-suspended', 'id') : { ok: true, postId, ...entry };
}
