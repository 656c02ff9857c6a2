import type { UserId } from '../../../../events/ids.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isDeleted } from '../../../visibility/accounts-sql.ts';
import type { Batch } from '../batch.ts';
import { findRowEntries } from '../ledger/rows.ts';
import { named, type Refusal } from '../outcome.ts';

/**
 * Anyone can follow an account between its first login and the row that makes it private, and would then read its private posts. Returns
 * a refusal for each of the authors who has a follower whom neither they nor a row approved, by external id.
 */
export async function checkFollowers({ services, users }: Batch, authors: readonly string[]): Promise<Map<string, Refusal>> {
  const wanted = [...new Set(authors)].filter((id) => users.get(id)?.isPrivateInProduct && users.get(id)?.locked);
  if (wanted.length === 0) return new Map();
  const follows = await services.database.query<{ type: 'follow'; follower: string | null; followee: string; followerId: UserId }>({
    text: `select 'follow' as type, (select external_id from ${live}.external_users where user_id = follower) as follower,
        author.external_id as followee, follower as "followerId"
      from unnest($1::text[], $2::uuid[]) as author (external_id, id), lateral (select * from ${live}.follows
        where followee = author.id and place < (select max(place) from ${live}.locks where user_id = author.id) offset 0) follows
      where migrated is null and not ${isDeleted('follows.follower')}
        and not exists (select from ${live}.acceptances yes where (yes.followee, yes.follower) = (follows.followee, follows.follower) offset 0)`,
    values: [wanted, plainArray(wanted.map((id) => users.get(id)!.userId))],
  });
  const refusals = new Map<string, Refusal>();
  for (const [{ follower, followee, followerId }, { version, isDeleted: hasEnded }] of await findRowEntries(services, follows)) {
    if (version !== null && !hasEnded) continue;
    const message = `The ${named('user', follower ?? followerId)} followed the author in Starling before the account became private. Send a row for that follow or call removeFollower, and then send this row again.`;
    refusals.set(followee, { code: 'audience-unclear', message });
  }
  return refusals;
}
