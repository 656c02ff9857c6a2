import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { shortHash } from './commands.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';

/** SQL for all follows and follow requests, once from each side. `member` is followed by `other` if `is_followed`, and otherwise follows them. */
export const allPairs = `(${['follows', 'follow_requests']
  .map(
    (table) => `select followee as member, follower as other, true as is_followed, place from ${live}.${table}
      union all select follower, followee, false, place from ${live}.${table}`,
  )
  .join(' union all ')}) pair`;

interface Pair {
  readonly member: UserId;
  readonly other: UserId;
  readonly is_followed: boolean;
  readonly place: string;
  readonly is_suspended: boolean;
}

/** Ends the follows of `allPairs` that match an SQL condition. The local member's actor does so, which sends Reject and Undo. */
export async function endFollows(services: FederatingServices, condition: string, values: readonly unknown[]): Promise<void> {
  const text = `select pair.*, ${isInactive('pair.member')} as is_suspended from ${allPairs} where ${condition}`;
  const sending = new Semaphore(limits.commandsTogetherMax);
  // Without a viewer, no rate limit applies.
  const context = contextFor(services, null);

  async function end({ member, other, is_followed: isFollowed, place, is_suspended: isSuspended }: Pair): Promise<void> {
    const command = isFollowed
      ? ({ type: 'RemoveFollower', followerId: other } as const)
      : ({ type: 'UnfollowUser', followeeId: other } as const);
    // Two gateways can do this at once, and must end each follow only once.
    const commandId = shortHash(`end ${other} ${isFollowed} ${place}`);
    try {
      await sendCommand(context, { ...command, ...(isSuspended && { byOperator: true }) }, commandId, member);
    } catch (error) {
      const isDeleted = hasCode(error, 'UNAUTHENTICATED');
      if (!isDeleted) throw error;
    }
  }

  const pairs = await services.database.query<Pair>({ text, values });
  await Promise.all(pairs.map((pair) => sending.run(() => end(pair))));
}
