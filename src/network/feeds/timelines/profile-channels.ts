import { splitCondition } from '../../../projections/pages.ts';
import type { HistoryRange } from '../../content/posts/history-pages.ts';
import { postKind, postKindsOf } from '../../content/posts/tables.ts';
import { live } from '../../model/sql/live-schema.ts';
import { mergeLists } from '../../model/sql/merge-lists.ts';
import { isChannel } from '../../model/values/channel.ts';
import { blocksDomainOf, hiddenFrom, isMutedOrBlocked, type UserSql } from '../../visibility/accounts-sql.ts';
import { canReadChannel, isWithheld, managesChannelOf } from '../../visibility/sql.ts';
import { isInAuthorsChannels } from '../../visibility/timelines-sql.ts';
import { isShownInChannel, mayListByAuthor } from './channel-rule.ts';

// A user's posts in channels, for their profile. The index has a list for each channel and kind of post. A query first chooses the lists that the
// viewer can read and has asked for, so it never skips over the others. It looks only into the viewer's own private channels, so even its
// duration does not tell in which others the author writes.

export interface ChannelPostsOf {
  readonly viewer: UserSql;
  readonly author: UserSql;
  readonly replies: boolean;
  readonly onlyMedia: boolean;
  /** A further condition on the row `posts`. */
  readonly shows: string;
}

/** Selects entries (place, post_id, reposted_by). `condition` may end with ORDER BY and LIMIT. */
export function selectChannelPostsOf(query: ChannelPostsOf, condition: string): string {
  const { bounds, order, limit } = splitCondition(condition);
  const places = (key: string) => `select place from ${live}.posts where ${isInAuthorsChannels.regular} and author_id = ${query.author}
    and (in_open_channel, channel_id, ${postKind}) = (select in_open_channel, channel_id, kind from lists where lists.key = ${key})`;
  return `
    with recursive ${listCtes(query, isInAuthorsChannels.regular)}, ${mergeLists({ keys: 'select lists.key from lists', places }, bounds, order)}
    select place, post.id as post_id, null::uuid as reposted_by from merged, lateral (
      select id from ${live}.posts where posts.place = merged.place and ${query.shows} and ${isShownInChannel(query.viewer)} offset 0) post
    limit ${limit}`;
}

/** Selects `posts.*` for a page of history. It reads up to a page per list. */
export function selectChannelHistoryOf(query: ChannelPostsOf, { within, orderBy, limit }: HistoryRange): string {
  return `
    with recursive ${listCtes(query, isInAuthorsChannels.history)}
    select shown.* from lists, lateral (
      select * from ${live}.posts where ${isInAuthorsChannels.history} and author_id = ${query.author}
        and (in_open_channel, channel_id, ${postKind}) = (lists.in_open_channel, lists.channel_id, lists.kind)
        and (${query.shows} and ${isShownInChannel(query.viewer)}) is true and ${within} order by ${orderBy} limit ${limit}) shown
    order by ${orderBy} limit ${limit}`;
}

/** `open_channels` jumps through the index from each of the author's open channels to the next. */
function listCtes({ viewer, author, replies, onlyMedia }: ChannelPostsOf, part: string): string {
  const byAuthor = `from ${live}.posts where ${part} and author_id = ${author}`;
  const firstOpen = (condition: string) =>
    `(select channel_id ${byAuthor} and in_open_channel and ${condition} order by channel_id limit 1)`;
  const isAuthorHidden = `(${isMutedOrBlocked(author)} or ${isWithheld(viewer, author)})`;
  return `${hiddenFrom(viewer)},
    open_channels (id) as (
      select ${firstOpen('true')} union all select ${firstOpen('channel_id > previous.id')} from open_channels previous where previous.id is not null),
    candidates (in_open_channel, channel_id) as (
      select true, id from open_channels where id is not null
      union all
      select false, followee from ${live}.follows where follower = ${viewer} and ${isChannel('followee')}
        and (select ${postKind} ${byAuthor} and not in_open_channel and channel_id = followee order by 1 limit 1) is not null),
    readable as materialized (
      select * from candidates where ${canReadChannel(viewer, 'candidates')} and ${mayListByAuthor(viewer, author, 'candidates.channel_id')}
        and not ${blocksDomainOf(viewer, author)} and (not ${isAuthorHidden} or ${managesChannelOf(viewer, 'candidates')})),
    lists as materialized (
      select row_number() over () as key, readable.*, kind from readable, unnest(array[${postKindsOf({ replies, onlyMedia }).join()}]) kind)`;
}
