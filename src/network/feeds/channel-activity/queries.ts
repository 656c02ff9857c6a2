import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { positionParameter, type Position } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { hiddenFrom, isInactive } from '../../visibility/accounts-sql.ts';
import { canViewPost, isWithheld, passesHomeRules } from '../../visibility/sql.ts';
import { isInChannel } from '../../visibility/timelines-sql.ts';
import { channelEntriesSql } from '../timelines/queries.ts';

// Unread posts are counted when someone asks, from one marker per member and channel, so a new post writes nothing for the members.

/**
 * The active channels among `$2` of which `$1` is a member, each with the position up to which its posts count as read. A follow keeps the
 * position of the request, so the approval is looked up.
 */
const joined = `(
  select followee as id, greatest(follows.place,
      (select place from ${live}.acceptances yes where (yes.followee, yes.follower) = (follows.followee, $1)),
      (select place from starling.channel_read_marks where (user_id, channel_id) = ($1, follows.followee)),
      (select max(place) from starling.channel_read_start)) as read_up_to
  from unnest($2::uuid[]) as wanted (id), lateral (select * from ${live}.follows where (follower, followee) = ($1, wanted.id) offset 0) follows
  where not ${isInactive('follows.followee')} offset 0) joined`;

/** A channel's page shows its managers every post, but those that they have muted or blocked must not call them back or reach their email. */
const isWanted = `(${passesHomeRules('$1::uuid')} and not ${isWithheld('$1::uuid', 'posts.author_id')}) is true`;

/**
 * Selects the newest `$3` entries of the page of the channel `joined` after the position `after`. The search ends after a fixed number of
 * posts, because any number of them can be hidden from the viewer.
 */
function selectNewest(replies: boolean, after: string, condition = 'true'): string {
  const oldest = `select place from ${live}.posts where ${isInChannel('joined.id')} and ${replies || 'in_reply_to is null'} and place > ${after}
    order by place desc offset ${limits.channelPostsExaminedMax} limit 1`;
  const entries = channelEntriesSql(
    '$1::uuid',
    'joined.id',
    replies ? 'all' : 'threads',
    `${condition} and ${isWanted} and place > coalesce((${oldest}), ${after})`,
  );
  return `select post_id::text from (${entries} order by place desc limit $3) newest order by place desc`;
}

export interface ChannelPosts {
  readonly id: UserId;
  /** Newest first. */
  readonly postIds: readonly PostId[];
}

/** Other users' threads that the viewer has not read, after the packed position `after`. Omits channels that are not the viewer's. */
export function findUnreadPosts(db: Queryable, viewer: UserId, channels: readonly UserId[], after = 0): Promise<ChannelPosts[]> {
  // Members have seen the migrated posts in the product, and must get no email about them.
  const unread = selectNewest(false, 'greatest(joined.read_up_to, $4::bigint)', 'author_id <> $1 and migrated_id is null');
  return db.query<ChannelPosts>({
    name: 'unread-channel-posts',
    text: `with ${hiddenFrom('$1::uuid')} select id, array(${unread}) as "postIds" from ${joined}`,
    values: [viewer, plainArray(channels), limits.channelUnreadMax, after],
  });
}

/** The newest posts and replies. Omits channels that are not the viewer's. */
export function findLatestPosts(db: Queryable, viewer: UserId, channels: readonly UserId[], count: number): Promise<ChannelPosts[]> {
  return db.query<ChannelPosts>({
    name: 'latest-channel-posts',
    text: `with ${hiddenFrom('$1::uuid')} select id, array(${selectNewest(true, '0')}) as "postIds" from ${joined}`,
    values: [viewer, plainArray(channels), count],
  });
}

/** Returns whether the marker moved, which it never does backward. */
export async function advanceReadMarker(db: Queryable, user: UserId, channel: UserId, upTo: Position): Promise<boolean> {
  const changed = await db.query({
    name: 'set-channel-read-mark',
    text: `insert into starling.channel_read_marks as mark values ($1, $2, $3)
      on conflict (user_id, channel_id) do update set place = excluded.place where excluded.place > mark.place returning 1`,
    values: [user, channel, positionParameter(upTo)],
  });
  return changed.length > 0;
}

/** The members among `viewers` of the posts' channels, without those who cannot read the post. It also works for deleted posts. */
export function findMembersToUpdate(db: Queryable, postIds: readonly PostId[], viewers: readonly UserId[]) {
  return db.query<{ viewerId: UserId; channelId: UserId }>({
    name: 'channel-members-to-update',
    text: `select distinct follower as "viewerId", followee as "channelId"
      from (select post_id, channel_id from ${live}.entries
        where post_id = any($1::uuid[]) and not reposted and channel_id is not null and not ${isInactive('entries.channel_id')} offset 0) entry
      join ${live}.follows member on followee = entry.channel_id and follower = any($2::uuid[])
      where coalesce((select ${canViewPost('member.follower')} from ${live}.posts where posts.id = entry.post_id), true)`,
    values: [plainArray(postIds), plainArray(viewers)],
  });
}
