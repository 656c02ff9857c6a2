import { limits } from '../../../config/limits.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { findUserId } from '../../model/lookups.ts';
import { toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { changeRelationship, type OtherUserInput, type RelationshipResult } from '../relationships/service.ts';

/** A locked (private) account approves its followers. Unlocking it accepts all pending requests. */
export async function setAccountLocked(
  context: Context,
  { locked, commandId }: { readonly locked: boolean } & IdempotentInput,
): Promise<Result> {
  return toResult(await sendCommand(context, { type: 'ChangeLock', locked }, commandId), 'commandId');
}

export async function acceptFollower(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return waitUntilApplied(
    context,
    await changeRelationship(context, input, (followerId) => ({ type: 'AcceptFollower', followerId }), findUserId),
  );
}

/** Also declines a follow request. */
export async function removeFollower(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return waitUntilApplied(context, await changeRelationship(context, input, (followerId) => ({ type: 'RemoveFollower', followerId })));
}

/** These changes decide who can read followers-only posts, so they should apply at every gateway before they are confirmed. */
async function waitUntilApplied({ services }: Context, result: RelationshipResult): Promise<RelationshipResult> {
  if (result.ok && result.position) await services.caughtUp.waitFor(['network'], result.position, limits.caughtUpTimeoutMs);
  return result;
}
