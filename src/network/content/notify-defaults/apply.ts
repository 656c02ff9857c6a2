import type { RecordedCommit } from '../../../events/event-log.ts';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { plainArray, type Write } from '../../../projections/postgres/database.ts';
import type { SchemaName } from '../../../projections/projection.ts';
import type { AfterBatchHook } from '../../../projections/tables/create-projection.ts';
import { inSchema } from '../../../projections/tables/table-sql.ts';
import { isChannel, isChannelId } from '../../model/values/channel.ts';

// A channel's default becomes a row in `follow_options` for each member who has not chosen, in the transaction that adds the membership
// or changes the default. No way of joining has to know about it, and the queries for notifications read the same table as for a choice.
//
// A row depends only on the present rows of other tables, so batch boundaries do not affect it.

/** This must run after `followTransitions`, which it does because hooks run in the alphabetical order of their features. */
export const applyNotifyDefaults: AfterBatchHook = {
  after: ['UserFollowed', 'FollowerAccepted', 'ChannelNotifyDefaultSet'],
  statements,
  afterLoad: addOptions(`(select * from schema.follows where ${isChannel('followee')})`),
};

function* statements(schema: SchemaName, commits: readonly RecordedCommit[]): Generator<Write> {
  const changed = new Set<UserId>();
  const joined: (readonly [member: UserId, channel: UserId])[] = [];
  for (const { stream, events } of commits) {
    for (const event of events) {
      if (event.type === 'ChannelNotifyDefaultSet') changed.add(streamOwner(stream)!);
      else if (event.type === 'UserFollowed' && isChannelId(event.followeeId)) joined.push([streamOwner(stream)!, event.followeeId]);
      else if (event.type === 'FollowerAccepted' && isChannelId(streamOwner(stream)!))
        joined.push([event.followerId, streamOwner(stream)!]);
    }
  }
  const statement = (name: string, sql: string, ...lists: UserId[][]) => ({
    name: `${schema} ${name}`,
    text: inSchema(sql, schema),
    values: lists.map((list) => plainArray(list)),
  });
  if (changed.size > 0) {
    yield statement('remove default options', removeFromChannels, [...changed]);
    yield statement('add default options', addToChannels, [...changed]);
  }
  const [members, channels] = [joined.map(([member]) => member), joined.map(([, channel]) => channel)];
  if (joined.length > 0) yield statement('add default options of newcomers', addToNewcomers, members, channels);
}

/** `memberships` has rows of `follows`. A request counts as a new membership from its approval. */
function addOptions(memberships: string): string {
  return `insert into schema.follow_options (follower, followee, option, by_default, place)
    select follower, followee, 'notify', true, greatest(member.place, chosen.place)
    from ${memberships} member
    cross join lateral (select * from schema.notify_defaults where channel_id = member.followee and setting <> 'OFF' offset 0) chosen
    where (setting = 'ON' or chosen.place < greatest(member.place,
        (select yes.place from schema.acceptances yes where (yes.followee, yes.follower) = (member.followee, member.follower))))
      and not exists (select from schema.notify_opt_outs where (user_id, channel_id) = (member.follower, member.followee) offset 0)
      and not exists (select from schema.absences where user_id = member.follower and state <> 'suspended' offset 0)
    on conflict do nothing`;
}

const removeFromChannels = `delete from schema.follow_options where followee = any($1::uuid[]) and option = 'notify' and by_default`;

const addToChannels = addOptions('(select * from schema.follows where followee = any($1::uuid[]))');

/** As in `changeSql`, the ordering forces the primary key. The other index would read all the members of the channel. */
const addToNewcomers = addOptions(`(select found.* from unnest($1::uuid[], $2::uuid[]) as pair (follower, followee), lateral (
    select * from schema.follows near
    where (near.follower, near.followee) >= (pair.follower, pair.followee) order by near.follower, near.followee limit 1) found
  where (found.follower, found.followee) = (pair.follower, pair.followee) offset 0)`);
