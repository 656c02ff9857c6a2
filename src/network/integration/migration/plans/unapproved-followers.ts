import type { UserId } from '../../../../events/ids.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isChannelId } from '../../../model/values/channel.ts';
import type { Batch } from '../batch.ts';
import { isDeleted } from '../../../visibility/accounts-sql.ts';
import { findRowEntries } from '../ledger/rows.ts';
import { named, type Refusal } from '../outcome.ts';

/**
 * Anyone can follow an account or join a channel before the row that makes it private, and would then read its private posts. Returns a
 * refusal for each of the owners that has a follower or a member whom nobody has approved. `owners` maps their ids to their external ids.
 */
export async function checkFollowers({ services }: Batch, owners: ReadonlyMap<UserId, string>): Promise<Map<UserId, Refusal>> {
  if (owners.size === 0) return new Map();
  const follows = await services.database.query<{ follower: string | null; followerId: UserId; ownerId: UserId }>({
    text: `select (select external_id from ${live}.external_users where user_id = follower) as follower, follower as "followerId", owner.id as "ownerId"
      from unnest($1::uuid[]) as owner (id), lateral (select * from ${live}.follows
        where followee = owner.id and place < (select max(place) from ${live}.locks where user_id = owner.id) offset 0) follows
      where migrated is null and not ${isDeleted('follows.follower')}
        and not exists (select from ${live}.channel_managers where (channel_id, user_id) = (follows.followee, follows.follower) offset 0)
        and not exists (select from ${live}.acceptances yes where (yes.followee, yes.follower) = (follows.followee, follows.follower) offset 0)`,
    values: [plainArray([...owners.keys()])],
  });
  const rows = follows.map((follow) => {
    const owner = owners.get(follow.ownerId);
    return isChannelId(follow.ownerId)
      ? ({ ...follow, type: 'membership', user: follow.follower, channel: owner } as const)
      : ({ ...follow, type: 'follow', followee: owner } as const);
  });
  const refusals = new Map<UserId, Refusal>();
  for (const [{ type, follower, followerId, ownerId }, { version, isDeleted: hasEnded }] of await findRowEntries(services, rows)) {
    if (version !== null && !hasEnded) continue;
    const cause =
      type === 'follow'
        ? 'followed the author in Starling before the account became private. Send a row for that follow or call removeFollower'
        : 'joined the channel in Starling before it became private. Send a row for that membership or remove them with setChannelRole';
    refusals.set(ownerId, {
      code: 'audience-unclear',
      message: `The ${named('user', follower ?? followerId)} ${cause}, and then send this row again.`,
    });
  }
  return refusals;
}
