import { idFromCommand, type UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { CommandResult } from '../../../gateway/context.ts';
import { sendCommand, sendToActor } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';

type Accepted = Extract<CommandResult, { accepted: true }>;

/**
 * Records a follow, without checking that it is allowed.
 *
 * The follower's actor does not learn when the other user ends a follow, so it may still hold one and record nothing. In that case, a
 * second command renews the follow.
 */
export async function sendFollow(
  context: Context,
  followerId: UserId,
  followeeId: UserId,
  commandId: string | null | undefined,
): Promise<CommandResult> {
  const follow = { type: 'FollowUser', followeeId } as const;
  const reply = await sendCommand(context, follow, commandId, followerId);
  if (!reply.accepted || !reply.repeated) return reply;
  const secondId = typeof commandId === 'string' ? idFromCommand(followerId, reply.commandId) : undefined;
  if (secondId && (await hasRecordedFollow(context, reply))) return reply;

  const hasEnded = await hasNoFollow(context, followerId, followeeId, reply.position);
  if (!hasEnded && secondId === undefined) return reply;
  // The second id is used up even if there is nothing to renew, so that a late retry cannot restore a follow that has ended since. With
  // `overRate`, the command can change nothing, so it need not count toward the rate limit.
  const second = hasEnded
    ? await sendCommand(context, { ...follow, again: true }, secondId, followerId)
    : await sendToActor(context, Object.assign({ overRate: true }, follow), secondId, followerId);
  const isResult = second.accepted ? await hasRecordedFollow(context, second) : hasEnded;
  return isResult ? { ...second, commandId: reply.commandId } : reply;
}

/** Whether there is neither a follow nor a request, once the read models have reached `position`. */
export async function hasNoFollow(context: Context, followerId: UserId, followeeId: UserId, position: Position): Promise<boolean> {
  await waitForAtLeast(context, ['network'], position);
  const [relation] = await context.services.readModel.relations(followerId, [followeeId]);
  return !relation!.follows && !relation!.requested;
}

/** Whether a command recorded a follow, now or in the original of a retry. */
async function hasRecordedFollow({ services }: Context, { repeated, noted, position }: Accepted): Promise<boolean> {
  if (!repeated) return true;
  if (noted) return false;
  return (await services.evidenceLog.commitAt(position))?.events[position.index]?.type === 'UserFollowed';
}
