import { limits } from '../../../config/limits.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { findUserId } from '../../model/lookups.ts';
import { toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { changeRelationship, type OtherUserInput, type RelationshipResult } from '../relationships/service.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';

/** A locked (private) account approves its followers. Unlocking it accepts all pending requests. */
export async function setAccountLocked(
  context: Context,
  { locked, commandId }: { readonly locked: boolean } & IdempotentInput,
): Promise<Result> {
  return toResult(await sendCommand(context, { type: 'ChangeLock', locked }, commandId), 'commandId');
}

export async function acceptFollower(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  const commandFor = async (followerId: UserId) =>
    ({ type: 'AcceptFollower', followerId, ...((await isAwaited(context, followerId)) && { notifies: true as const }) }) as const;
  return waitUntilApplied(context, await changeRelationship(context, input, commandFor, findUserId));
}

/** The event generation in which an acceptance can notify. */
const approvalNoticeGeneration = 9;

/** Whether a local user waits for this decision. Another server accepts at once, unless its user approves each follower. */
async function isAwaited(context: Context, followerId: UserId): Promise<boolean> {
  const { loaders, services } = context;
  if (!services.cluster.understands(approvalNoticeGeneration)) return false;
  const [viewer, follower, { requestedBy }] = await Promise.all([
    loaders.users.load(viewerOf(context)),
    loaders.users.load(followerId),
    loaders.relations.load(followerId),
  ]);
  return requestedBy && !follower?.remote && (!viewer?.remote || viewer.remote.locked === true);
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
