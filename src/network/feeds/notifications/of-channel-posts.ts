import { limits } from '../../../config/limits.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isHidden, type UserSql } from '../../visibility/accounts-sql.ts';
import { managesChannelOf } from '../../visibility/sql.ts';
import { isInChannel } from '../../visibility/timelines-sql.ts';
import { channelReadUpTo, isUnseen, seenIn } from '../channel-activity/read-sql.ts';
import { groupsThreads } from './filter.ts';
import { newPostSource } from './new-posts.ts';
import { isMarkedSql, readMarkerSql } from './read-markers.ts';
import { repeatState } from './repeats-sql.ts';
import { ofPost, type Source } from './source.ts';

// For a client that groups threads, a new post in a channel behaves like a reply in a followed thread: reading the post reads its
// notification, and a series of them alerts a device at most hourly. The other clients keep a source with a smaller plan.

export const plainNewPostSource: Source = {
  ...newPostSource,
  hasRows: (scope) => `not ${groupsThreads(scope.filter)} and ${newPostSource.hasRows(scope)}`,
};

/** `post` is the first post of a thread in a channel. */
const hasRead = (recipient: UserSql, post: string, start: string): string =>
  `(${isMarkedSql(recipient, `${post}.place`)} or (select not ${isUnseen(`${post}.place`)} from ${seenIn(recipient, `${post}.id`, start)}))`;

/** A `jsonb` expression on the row `post`. A manager's post is no part of a series, so it always alerts. */
function seriesOf(recipient: UserSql): string {
  const notifiedSince = `(select place from ${live}.follow_options where (follower, followee, option) = (${recipient}, post.channel_id, 'notify'))`;
  const start = `greatest(${channelReadUpTo(recipient, 'post.channel_id')}, ${readMarkerSql(recipient)}, ${notifiedSince})`;
  return `case when ${managesChannelOf('post.author_id', 'post')} then '{}' else jsonb_build_object('seriesId', post.channel_id) || (
    with recent as (
      select earlier.created_at, earlier.place, earlier.author_id = ${recipient} or ${hasRead(recipient, 'earlier', '0')} as is_read
      from (select * from ${live}.posts where ${isInChannel('post.channel_id')} and in_reply_to is null
        and place < post.place and place > ${start} order by place desc limit ${limits.channelPostsExaminedMax}) earlier
      where not ${isHidden(recipient, 'earlier.author_id')} and not ${managesChannelOf('earlier.author_id', 'earlier')})
    select ${repeatState('unread.first', 'unread.last', 'post.created_at')} from (
      select min(created_at) as first, max(created_at) as last from recent where place > all(select place from recent where is_read)) unread) end`;
}

function withReadState(series: (recipient: UserSql) => string): Source {
  return {
    ...newPostSource,
    hasRows: (scope) => `${groupsThreads(scope.filter)} and ${newPostSource.hasRows(scope)}`,
    details(scope) {
      const { recipient } = scope;
      const isRead = hasRead(recipient, 'post', channelReadUpTo(recipient, 'post.channel_id'));
      const state = `case when post.channel_id is not null then ${series(recipient)} || jsonb_build_object('isRead', ${isRead}) end`;
      return `(${newPostSource.details!(scope)}::jsonb || coalesce(${ofPost(state)}, '{}'))::json`;
    },
  };
}

/** For lists. */
export const channelPostSource = withReadState(() => `'{}'`);

/** For one post. */
export const singleChannelPostSource = withReadState(seriesOf);
