import type { Batch } from '../batch.ts';
import { changedInStarling, named } from '../outcome.ts';
import type { BlockRow, FollowRow } from '../rows/types.ts';
import type { Write } from '../waves.ts';
import { findFollowStates, type FollowState } from './follow-states.ts';
import { checkUsers, missing, originalTimeOf, remaining, type Plan, type Planner } from './plan.ts';

const endedByBlock = { code: 'conflict', message: 'One of them blocks the other. Leave this row out, or end the block.' } as const;

export function planFollows(batch: Batch): Planner<FollowRow> {
  const { services, users } = batch;
  return async (rows) => {
    const states = await findFollowStates(services, rows, (row) => [users.get(row.follower)?.userId, users.get(row.followee)?.userId]);
    return rows.map((row) => [row, checkUsers(batch, row, row.follower, row.followee) ?? planFollow(batch, row, states.get(row)!)]);
  };
}

export function planBlocks(batch: Batch): Planner<BlockRow> {
  const { services, users } = batch;
  return async (rows) => {
    const states = await findFollowStates(services, rows, (row) => [users.get(row.blocker)?.userId, users.get(row.blocked)?.userId]);
    return rows.map((row) => [row, checkUsers(batch, row, row.blocker, row.blocked) ?? planBlock(batch, row, states.get(row)!)]);
  };
}

/** A private account accepts the follow in a second step. If that is interrupted, repeating the row completes it. */
function planFollow(batch: Batch, row: FollowRow, { follow, request, blocks, isBlocked, wasAccepted, endedBy }: FollowState): Plan {
  const [{ userId }, { userId: followeeId, locked }] = [batch.users.get(row.follower)!, batch.users.get(row.followee)!];
  const [actor, followee] = [named('user', row.follower), named('user', row.followee)];
  const what = `follow of ${followee} by ${actor}`;
  const command = { type: 'MigrateFollow', followeeId, originalTime: originalTimeOf(batch, row) } as const;
  if (row.deleted)
    return follow || request === 'migration'
      ? remaining(what, { writes: [{ userId, actor, command: { ...command, ends: true } }] })
      : 'unchanged';
  if (follow) return 'unchanged';
  if (blocks || isBlocked) return batch.mode === 'compare' ? missing(what, { refusal: endedByBlock }) : 'unchanged';
  // The row stands for one approval, so a former follower who asks again needs a new one.
  if ((request === 'user' && wasAccepted) || endedBy === 'user') return missing(what, { refusal: changedInStarling });
  const order = { list: followeeId, time: row.createdAt ?? 0 };
  const writes: Write[] = request ? [] : [{ userId, actor, order, command: { ...command, ...(endedBy && { again: true }) } }];
  if (locked || request)
    writes.push({ userId: followeeId, actor: followee, after: writes[0], command: { type: 'AcceptFollower', followerId: userId } });
  return missing(what, { writes });
}

function planBlock({ users }: Batch, { blocker, blocked, deleted }: BlockRow, { blocks }: FollowState): Plan {
  if (blocks === !deleted) return 'unchanged';
  const actor = named('user', blocker);
  const command = { type: 'MigrateBlock', blockedId: users.get(blocked)!.userId, ...(deleted && { ends: deleted }) } as const;
  const writes = [{ userId: users.get(blocker)!.userId, actor, command }];
  return (deleted ? remaining : missing)(`block of ${named('user', blocked)} by ${actor}`, { writes });
}
