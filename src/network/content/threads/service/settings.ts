import type { Command } from '../../../../actors/decider.ts';
import { limits } from '../../../../config/limits.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { findPost } from '../../../model/lookups.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { fail, toResult } from '../../../model/result.ts';
import { checkMembership } from '../../channels/service/access.ts';
import type { PostActionInput } from '../../posts/input.ts';
import type { PostResult } from '../../posts/result.ts';
import type { ReplyRule } from '../events.ts';
import { loadThreadState } from '../state.ts';

// These use cases apply to a whole thread, and accept the id of any post in it.

export interface ReplyRuleInput extends PostActionInput {
  readonly rule: ReplyRule;
}

/** Changes who can reply in a thread that the viewer started. */
export async function setReplyRule(context: Context, input: ReplyRuleInput): Promise<PostResult> {
  viewerOf(context);
  const channel = (await findPost(input.id, context))?.channel;
  const excluded = channel && (await checkMembership(context, channel.id, 'id'));
  if (excluded) return excluded;
  const result = await changeThread(context, input, (postId) => ({ type: 'ChangeAnswerRule', postId, rule: input.rule }));
  // Gateways enforce the rule as soon as the read model has it.
  if (result.ok && result.position) await context.services.caughtUp.waitFor(['network'], result.position, limits.caughtUpTimeoutMs);
  return result;
}

/** Stops the viewer's notifications about a thread. */
export function leaveThread(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeThread(context, input, (postId) => ({ type: 'LeaveThread', postId }));
}

export function rejoinThread(context: Context, input: PostActionInput): Promise<PostResult> {
  return changeThread(context, input, (postId) => ({ type: 'RejoinThread', postId }));
}

/** Sends the viewer's command about the thread of the post `id`. */
export async function changeThread(
  context: Context,
  { id, commandId }: PostActionInput,
  commandFor: (threadId: PostId) => Command,
): Promise<PostResult> {
  viewerOf(context);
  const post = await findPost(id, context);
  if (post === undefined) return fail('post-not-found', 'id');
  const { threadId } = await loadThreadState(post.id, context);
  return toResult(await sendCommand(context, commandFor(threadId), commandId), 'id', { postId: post.id });
}
