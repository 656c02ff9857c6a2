import type { RecordedCommit } from '../../../events/event-log.ts';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { packEventPosition } from '../../../events/position.ts';
import { plainArray, type Write } from '../../../projections/postgres/database.ts';
import type { SchemaName } from '../../../projections/projection.ts';
import type { AfterBatchHook } from '../../../projections/tables/create-projection.ts';
import { countingSql, collectCounts } from '../../../projections/tables/count-sql.ts';
import { inSchema } from '../../../projections/tables/table-sql.ts';
import { followStartEvents } from './effective-follows.ts';
import { follows } from '../follows/table.ts';
import { notificationOfRequest } from './notification.ts';

function* transitionStatements(schema: SchemaName, commits: readonly RecordedCommit[]): Generator<Write> {
  const [followed, unlocked] = [new Set<UserId>(), new Set<UserId>()];
  const accepted = { followers: [] as UserId[], followees: [] as UserId[] };
  for (const { stream, events } of commits) {
    for (const event of events) {
      if (event.type === 'UserFollowed') followed.add(event.followeeId);
      else if (event.type === 'AccountUnlocked') unlocked.add(streamOwner(stream)!);
      else if (event.type === 'FollowerAccepted') {
        accepted.followers.push(event.followerId);
        accepted.followees.push(streamOwner(stream)!);
      }
    }
  }
  const statement = (name: string, sql: string, ...values: string[]) => ({
    name: `${schema} ${name}`,
    text: inSchema(sql, schema),
    values,
  });
  if (followed.size > 0)
    yield statement('demote follows', demoteNewFollows, plainArray([...followed]), String(packEventPosition(commits[0]!.commit, 0)));
  if (unlocked.size > 0) yield statement('promote all requests', promoteAllRequests, plainArray([...unlocked]));
  if (accepted.followers.length > 0)
    yield statement('promote accepted requests', promoteAcceptedRequests, plainArray(accepted.followers), plainArray(accepted.followees));
}

const isPending = `(exists (select from schema.locks where user_id = wanted.followee and locks.place < wanted.place and ended is null)
  and not exists (select from schema.acceptances yes where (yes.followee, yes.follower) = (wanted.followee, wanted.follower) and yes.place > wanted.place))`;

/** Builds a statement that applies `change` to `follows`, using the rows of the CTE `moved`, and updates the users' counts. */
function withCounts(moved: string, change: string, sign: '+' | '-'): string {
  return countingSql(change, follows, collectCounts([follows]), sign).replace('with', () => `with ${moved},`);
}

const demoteFollows = (condition: string) =>
  withCounts(
    `moved as (select * from schema.follows wanted where ${condition} and ${isPending}),
      kept as (insert into schema.follow_requests
        select moved.*, notified.* from moved left join lateral (${notificationOfRequest('moved')}) notified on true on conflict do nothing)`,
    'delete from schema.follows using moved where (follows.follower, follows.followee) = (moved.follower, moved.followee)',
    '-',
  );

const demoteNewFollows = demoteFollows('followee = any($1::uuid[]) and place >= $2');

const promoteRequests = (condition: string) =>
  withCounts(
    `moved as (delete from schema.follow_requests wanted where ${condition} and not ${isPending} returning *)`,
    `insert into schema.follows select ${Object.keys(follows.columns).join(', ')} from moved on conflict do nothing`,
    '+',
  );

const promoteAllRequests = promoteRequests('followee = any($1::uuid[])');

/** As in `changeSql`, the ordering forces the primary key. The other index would read all the requests to the account. */
const promoteAcceptedRequests = promoteRequests(`wanted.ctid = any(array(
  select found.address from unnest($1::uuid[], $2::uuid[]) as pair (follower, followee), lateral (
    select ctid as address, * from schema.follow_requests near
    where (near.follower, near.followee) >= (pair.follower, pair.followee) order by near.follower, near.followee limit 1) found
  where (found.follower, found.followee) = (pair.follower, pair.followee)))`);

/** Moves rows between `follows` and `follow_requests`. */
export const followTransitions: AfterBatchHook = {
  after: followStartEvents,
  statements: transitionStatements,
  afterLoad: demoteFollows('true'),
};
