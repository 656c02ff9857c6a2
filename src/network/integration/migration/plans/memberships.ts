import type { Batch } from '../batch.ts';
import { changedInStarling, named, notFound } from '../outcome.ts';
import type { MembershipRow } from '../rows/types.ts';
import type { Write } from '../waves.ts';
import { findFollowStates, type FollowState } from './follow-states.ts';
import { checkUsers, differing, missing, originalTimeOf, remaining, type Plan, type Planner } from './plan.ts';
import { grantsAccess } from '../rows/identity.ts';

export function planMemberships(batch: Batch): Planner<MembershipRow> {
  const { services, users, channels, deletedChannels } = batch;
  function checkChannel(row: MembershipRow): Plan | undefined {
    const { channel, deleted } = row;
    if (channels.has(channel) && (!grantsAccess(row) || !deletedChannels.has(channel))) return undefined;
    return deleted || deletedChannels.has(channel) ? 'unchanged' : notFound('channel', channel);
  }
  return async (rows) => {
    const states = await findFollowStates(services, rows, (row) => [users.get(row.user)?.userId, channels.get(row.channel)?.channelId]);
    return rows.map((row) => [row, checkChannel(row) ?? checkUsers(batch, row, row.user) ?? planMembership(batch, row, states.get(row)!)]);
  };
}

/** Joining takes several commands, and only the last makes the user a member. After an interruption, repeating the row therefore completes it. */
function planMembership(batch: Batch, row: MembershipRow, { follow, request, isBlocked, isManager, endedBy }: FollowState): Plan {
  const [{ userId }, { channelId, access }] = [batch.users.get(row.user)!, batch.channels.get(row.channel)!];
  const [user, channel] = [named('user', row.user), named('channel', row.channel)];
  const what = `membership of ${user} in ${channel}`;
  const wanted = row.deleted ? 'NONE' : row.role;
  const current = follow ? (isManager ? 'MANAGER' : 'MEMBER') : isBlocked ? 'BANNED' : 'NONE';
  const isHalfDone = request === 'migration' || (isManager && !follow);
  if (wanted === current && !isHalfDone) return 'unchanged';

  // Someone who is shut out during the channel's suspension must not read along when it ends.
  const shutsOut = wanted === 'BANNED' || (wanted === 'NONE' && !isBlocked);
  const writes: Write[] = [];
  function setRole(role: typeof wanted, isWaiting = false): void {
    const command = {
      type: 'MigrateRole',
      userId,
      role,
      ...(isWaiting && { isWaiting }),
      ...(shutsOut && { byOperator: shutsOut }),
    } as const;
    writes.push({ userId: channelId, actor: channel, command, after: writes.at(-1) });
  }
  if (follow || wanted === 'NONE' || wanted === 'BANNED') setRole(wanted);
  else {
    if (isBlocked) setRole('NONE');
    if (access === 'OPEN' && isManager !== (wanted === 'MANAGER')) setRole(wanted);
    const again = isBlocked || endedBy !== undefined;
    const command = {
      type: 'MigrateFollow',
      followeeId: channelId,
      originalTime: originalTimeOf(batch, row),
      ...(again && { again }),
    } as const;
    if (!request) writes.push({ userId, actor: user, command, after: writes.at(-1), order: { list: channelId, time: row.createdAt ?? 0 } });
    if (access !== 'OPEN') setRole(wanted, true);
  }
  const isOverride = wanted === 'NONE' ? follow === 'user' : wanted !== 'BANNED' && !follow && endedBy === 'user';
  const steps = isOverride ? { refusal: changedInStarling } : { writes };
  if (row.deleted) return remaining(what, steps);
  return current === 'NONE' ? missing(what, steps) : differing(what, ['role'], steps);
}
