import { viewerOf } from '../../../gateway/context.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { findPost } from '../../model/lookups.ts';
import type { QuotePolicy } from '../../model/values/quote-policy.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import type { PostActionInput } from '../posts/input.ts';
import type { PostResult } from '../posts/result.ts';
import { findDefaultQuotePolicy } from './queries.ts';
import { failToShare } from '../posts/targets.ts';

interface PolicyInput extends IdempotentInput {
  readonly policy: QuotePolicy;
}

/** Existing quotes remain, and the post does not count as edited. */
export async function setQuotePolicy(context: Context, { id, policy, commandId }: PostActionInput & PolicyInput): Promise<PostResult> {
  const viewerId = viewerOf(context);
  const post = await findPost(id, context);
  if (!post) return fail('post-not-found', 'id');
  if (post.author.id !== viewerId) return fail('not-the-author', 'id');
  if (post.restrictedTo) return failToShare(post, 'id');
  return toResult(await sendCommand(context, { type: 'SetQuotePolicy', postId: post.id, policy }, commandId), 'id', { postId: post.id });
}

/** The viewer's actor applies the default to every later post that names no policy, whichever API it comes from. */
export async function setDefaultQuotePolicy(context: Context, { policy, commandId }: PolicyInput): Promise<Result> {
  return toResult(await sendCommand(context, { type: 'SetDefaultQuotePolicy', policy }, commandId), 'commandId');
}

export async function getDefaultQuotePolicy(context: Context, { atLeast }: AtLeast = {}): Promise<QuotePolicy> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return findDefaultQuotePolicy(context.services.database, viewerId);
}
