import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { hiddenFrom, isInactive } from '../../visibility/accounts-sql.ts';
import { canViewPost } from '../../visibility/sql.ts';
import { isInChannel } from '../../visibility/timelines-sql.ts';
import { channelEntriesSql } from '../timelines/queries.ts';
import { channelReadUpTo, isNewsTo, isUnseen, isWanted, seenIn } from './read-sql.ts';

/** The active channels among `$2` of which `$1` is a member, each with the position up to which its posts count as read. */
export const joined = `(select * from (
    select id, ${channelReadUpTo('$1::uuid', 'wanted.id')} as read_up_to from unnest($2::uuid[]) as wanted (id) offset 0) asked
  where read_up_to is not null offset 0) joined`;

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
    `${condition} and ${isWanted('$1::uuid')} and place > coalesce((${oldest}), ${after})`,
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
  const isUnread = `${isNewsTo('$1::uuid')} and (select ${isUnseen('posts.place')} from ${seenIn('$1::uuid', 'posts.id', '0')})`;
  const unread = selectNewest(false, 'greatest(joined.read_up_to, $4::bigint)', isUnread);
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
