import { limits } from '../../../../config/limits.ts';
import { comparePositions, type Position } from '../../../../events/position.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { findActiveOrSuspended } from '../../../graph/relationships/suspended.ts';
import type { Context } from '../../../model/context.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { waitForAtLeast } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import type { PostActionInput } from '../../posts/input.ts';
import type { PostResult } from '../../posts/result.ts';
import { findRepliesToHide, loadLine } from '../lines.ts';

/** Some replies may have been hidden even if the result is a failure. */
export type HideRepliesResult = Result & { readonly count: number; readonly position?: Position };

/** Collapses a reply for everyone. The viewer must have started the thread or written the parent post. */
export function hideReply(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeReply(context, 'HideAnswer', input);
}

export function unhideReply(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeReply(context, 'UnhideAnswer', input);
}

/** Hides one batch of a user's newest replies, among those that the viewer may hide. */
export async function hideRepliesByAuthor(context: Context, { handle }: { readonly handle: string }): Promise<HideRepliesResult> {
  const viewerId = viewerOf(context);
  const authorId = await findActiveOrSuspended(handle, context);
  if (authorId === undefined) return { ...fail('user-not-found', 'handle'), count: 0 };
  await catchUp(context);
  const ids = await findRepliesToHide(context.services.database, viewerId, authorId, limits.commandsTogetherMax);
  const outcomes = await Promise.all(ids.map((postId) => sendCommand(context, { type: 'HideAnswer', postId }, null)));
  const positions = outcomes.flatMap((outcome) => (outcome.accepted ? outcome.position : [])).toSorted(comparePositions);
  const progress = { count: positions.length, position: positions.at(-1) };
  const rejected = outcomes.find((outcome) => !outcome.accepted);
  return rejected ? { ...toResult(rejected, 'handle'), ...progress } : { ok: true, ...progress };
}

/** Works across a block, because the author of a reply could otherwise keep it from being hidden. */
async function changeReply(context: Context, type: 'HideAnswer' | 'UnhideAnswer', { id, commandId }: PostActionInput): Promise<PostResult> {
  viewerOf(context);
  const postId = parsePostId(id);
  await catchUp(context);
  const line = postId && (await loadLine(postId, context));
  if (line === undefined || line.deleted) return fail('post-not-found', 'id');
  const isAllowed = type === 'UnhideAnswer' && line.hidden ? line.viewerMayUnhide : line.viewerMayHide;
  if (!isAllowed) return fail(line.unwanted ? 'post-not-found' : 'cannot-hide-answer', 'id');
  return toResult(await sendCommand(context, { type, postId: line.id }, commandId), 'id', { postId: line.id });
}

async function catchUp(context: Context): Promise<void> {
  await waitForAtLeast(context, ['network'], await context.services.logTail());
}
