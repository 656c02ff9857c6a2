import { streamOwner, type UserId } from '../../../../events/ids.ts';
import { unpackPosition } from '../../../../events/position.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { followsEndedBy, toFollow } from '../../../graph/follows/ended.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { MigrationServices } from '../batch.ts';
import { isWrittenByRow } from '../command-ids.ts';
import { findByPair } from '../queries.ts';
import { forEachAtOnce } from '../send.ts';

/** How a user relates to another user or a channel. */
export interface FollowState {
  /** Who made the follow or the pending request, if there is one. */
  readonly follow: Origin | null;
  readonly request: Origin | null;
  readonly blocks: boolean;
  /** In a channel, this is a ban. */
  readonly isBlocked: boolean;
  readonly isManager: boolean;
  readonly wasAccepted: boolean;
  /** Who has removed the follower, or ended the follow with a block. */
  readonly endedBy: Origin | undefined;
}

type Origin = 'user' | 'migration';

const selectOrigin = (table: string): string =>
  `(select case when migrated then 'migration' else 'user' end from ${live}.${table} where (follower, followee) = (one, other))`;

const selectState = `select one as follower, other as followee, ${selectOrigin('follows')} as follow, ${selectOrigin('follow_requests')} as request,
  exists (select from ${live}.blocks where (blocker, blocked) = (one, other) offset 0) as blocks,
  exists (select from ${live}.blocks where (blocker, blocked) = (other, one) offset 0) as "isBlocked",
  exists (select from ${live}.channel_managers where (user_id, channel_id) = (one, other) offset 0) as "isManager",
  exists (select from ${live}.acceptances where (follower, followee) = (one, other) offset 0) as "wasAccepted"`;

/** `pairOf` returns the follower and the followee. A row is left out if either is undefined. */
export async function findFollowStates<Row>(
  services: MigrationServices,
  rows: readonly Row[],
  pairOf: (row: Row) => readonly [UserId | undefined, UserId | undefined],
): Promise<Map<Row, FollowState>> {
  type Found = Omit<FollowState, 'endedBy'> & Record<'follower' | 'followee', UserId>;
  const states = await findByPair<Row, Found>(services.database, selectState, rows, pairOf);
  const ended = await findEndedFollows(
    services,
    [...states.values()].flatMap(({ follow, follower }) => (follow ? [] : follower)),
  );
  return new Map([...states].map(([row, state]) => [row, { ...state, endedBy: ended.get(`${state.follower} ${state.followee}`) }]));
}

/** The follower's actor cannot tell: the event is in the other user's stream, and a recovery keeps it even if it drops the follow. */
async function findEndedFollows({ database, evidenceLog }: MigrationServices, followers: readonly UserId[]): Promise<Map<string, Origin>> {
  const ended = new Map<string, Origin>();
  if (followers.length === 0) return ended;
  // The table has only the positions. Acceptances are left out, so that a first migration reads nothing from the log.
  const rows = await database.query<{ place: string }>({
    text: `select place::text from (select place from ${live}.ended_relations where user_id = any($1::uuid[])
      except select place from ${live}.acceptances where follower = any($1::uuid[])) ended`,
    values: [plainArray([...new Set(followers)])],
  });
  await forEachAtOnce(rows, async ({ place }) => {
    const commit = await evidenceLog.commitAt(unpackPosition(evidenceLog.id, place));
    if (commit === undefined) return;
    for (const follow of commit.events.flatMap(followsEndedBy)) {
      // The follower's actor knows of an unfollow, and a block that is still in force keeps a follow from taking effect.
      if (follow.cause === 'unfollow' || follow.cause === 'block') continue;
      const { follower, followee } = toFollow(streamOwner(commit.stream)!, follow);
      const pair = `${follower} ${followee}`;
      if (ended.get(pair) !== 'user') ended.set(pair, isWrittenByRow(commit) ? 'migration' : 'user');
    }
  });
  return ended;
}
