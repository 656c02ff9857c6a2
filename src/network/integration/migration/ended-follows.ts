import { streamOwner } from '../../../events/ids.ts';
import { unpackPosition } from '../../../events/position.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { Follow } from './queries.ts';
import { forEachAtOnce, type LegacyRowServices } from './send.ts';

/**
 * Returns a test for whether a removal or a block has ended one of these follows. The follower's actor cannot tell: the event is in the
 * other user's stream, and a recovery keeps it even if it drops the follow.
 */
export async function findEndedFollows(
  { database, evidenceLog }: LegacyRowServices,
  follows: readonly Follow[],
): Promise<(follow: Follow) => boolean> {
  const ended = new Set<string>();
  const isEnded = ({ followerId, followeeId }: Follow) => ended.has(`${followerId} ${followeeId}`);
  if (follows.length === 0) return isEnded;
  // The table has only the positions. Acceptances are left out, so that a first migration reads nothing from the log.
  const rows = await database.query<{ place: string }>({
    text: `select distinct place::text from ${live}.ended_relations ended
      where user_id in (select follower from unnest($1::uuid[], $2::uuid[]) as wanted (follower, followee)
          where not exists (select from ${live}.follows where (follows.follower, follows.followee) = (wanted.follower, wanted.followee) offset 0))
        and (user_id, place) not in (select follower, place from ${live}.acceptances where follower = any($1::uuid[]))`,
    values: [plainArray(follows.map(({ followerId }) => followerId)), plainArray(follows.map(({ followeeId }) => followeeId))],
  });
  await forEachAtOnce(rows, async ({ place }) => {
    const commit = await evidenceLog.commitAt(unpackPosition(evidenceLog.id, place));
    for (const event of commit?.events ?? []) {
      const owner = streamOwner(commit!.stream);
      if (event.type === 'FollowerRemoved') ended.add(`${event.followerId} ${owner}`);
      // A block that is still in force keeps a follow from taking effect.
      if (event.type === 'UserUnblocked') ended.add(`${event.blockedId} ${owner}`).add(`${owner} ${event.blockedId}`);
    }
  });
  return isEnded;
}
