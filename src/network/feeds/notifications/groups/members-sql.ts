import { limits } from '../../../../config/limits.ts';
import { positionParameter } from '../../../../events/position.ts';
import { threadOf } from '../../../content/threads/rules.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { blocksDomainOf, hiddenFrom, isInactive, isMutedOrBlocked } from '../../../visibility/accounts-sql.ts';
import { channelReadUpTo, isUnseen, seenIn, threadStart } from '../../channel-activity/read-sql.ts';
import { filterParameters as filter } from '../filter.ts';
import { newPostSource, selectFollowed, selectPostsOfFollowed, startsThreadInFollowed } from '../new-posts.ts';
import { causeOf, type BareRow } from '../notification.ts';
import { recordSource } from '../of-records.ts';
import { belongsToThread } from '../of-threads.ts';
import { isShown, passesRulesOfActor } from '../rules-sql.ts';
import type { SourceScope } from '../source.ts';
import { excludedUpTo, selectReactions } from './reactions-sql.ts';
import { periodOf, periodSql } from './rule.ts';

/** How to read the members of one type of group. */
export interface Members {
  readonly name: string;
  /** The most that are counted. */
  readonly max: () => number;
  /** The values of the row `wanted`, from any member. */
  wanted(row: BareRow): readonly [subject: string, number: string | number, name: string];
  /**
   * Selects `place`, `actor`, `notified_at`, `is_shown`, `is_read` and `details` of the newest `$13` below the position `$1`. It can instead
   * select only a sample, with their number as `total`, if each has a different actor. `$2` is the position from which a group belongs to an
   * earlier page, and `$14` is `clearedUpTo`. `$3` is the recipient, and the filter follows.
   */
  readonly select: string;
}

/** The number of actors that a group names. It is the same as in Mastodon. */
export const sampleSize = 8;

const recipient = '$3';
const scope: SourceScope = { recipient, filter, nearest: (rows) => `(${rows})`, nearestOrAbove: (rows) => `(${rows})` };
const newestFirst = 'order by place desc limit $13';

/** There can be thousands, so this reads the hidden users only once. */
const isActorHidden = `(${isMutedOrBlocked('event.actor')} or ${isInactive('event.actor')} or ${blocksDomainOf(recipient, 'event.actor')})`;

/** Of the rules about the post, only this one can differ between its reactions. */
const mutedAt = `(select place from ${live}.left_threads where (user_id, thread_id) = (${recipient}, ${threadOf('wanted.subject')}))`;

const reactions: Members = {
  name: 'reactions',
  max: () => limits.groupMembersCountedMax,
  wanted: (row) => [row.postId ?? row.recipient, periodOf(row), row.kind],
  select: `select place, actor, notified_at, true as is_shown, false as is_read, null::json as details, count(*) over ()::int as total
    from (select wanted.name as kind, wanted.number as period, wanted.subject) asked, lateral (
      select * from (${selectReactions(recipient, 'asked')} and place < least($1, ${mutedAt})
        and place > greatest($14, ${excludedUpTo(filter.excluded, 'asked')}) order by place desc offset 0) event
      where (${passesRulesOfActor(recipient, filter, isActorHidden)}) is true limit $13) members limit ${sampleSize}`,
};

const records: Members = {
  name: 'records',
  max: () => limits.groupMembersCountedMax,
  wanted: (row) => [row.postId!, periodOf(row), row.record!.collection],
  select: `select place, actor, notified_at, true as is_shown, false as is_read, null::json as details from (
      select *, ${recordSource.isValid!(scope)} as is_valid
      from (${recordSource.rows(scope)} and ${periodSql('notified_at')} = wanted.number and sent.place < $1 order by place desc offset 0) event
      where (post_id, collection) = (wanted.subject, wanted.name) offset 0) event
    where ${isShown(recipient, filter)} limit $13`,
};

/** The list has found the latest reply, so this needs only the unread ones. */
const replies: Members = {
  name: 'replies',
  max: () => limits.threadRepliesExaminedMax,
  wanted: (row) => [row.thread!.id, positionParameter(causeOf(row)), ''],
  select: `select posts.place, posts.author_id as actor, posts.created_at as notified_at, ${belongsToThread(recipient)} as is_shown,
      not ${isUnseen('posts.place')} as is_read, null::json as details
    from (select thread_id as id, place as since from ${live}.followed_threads where (user_id, thread_id) = (${recipient}, wanted.subject)) thread,
      ${seenIn(recipient, 'thread.id', threadStart(recipient, 'thread.id', `(select channel_id from ${live}.posts where place = wanted.number)`))},
      lateral (select post_id from ${live}.replies where thread_id = thread.id and place > greatest(thread.since, seen.up_to)
        and place <= wanted.number ${newestFirst}) recent,
      lateral (select * from ${live}.posts where id = recent.post_id offset 0) posts`,
};

/** A post that has been read matters only if it has put the group on an earlier page. */
const channelPosts: Members = {
  name: 'posts',
  max: () => limits.channelPostsExaminedMax,
  wanted: (row) => [row.channelId!, 0, ''],
  select: `select place, actor, notified_at, ${isShown(recipient, filter)} as is_shown,
      (select not ${isUnseen('event.place')} from ${seenIn(recipient, 'event.post_id', 'event.read_up_to')}) as is_read,
      ${newPostSource.details!(scope)} as details
    from (select event.*, ${newPostSource.isValid!(scope)} as is_valid, channel.read_up_to
      from ${selectFollowed(recipient, 'chosen.followee = wanted.subject')},
        (select ${channelReadUpTo(recipient, 'wanted.subject')} as read_up_to offset 0) channel,
        lateral (${selectPostsOfFollowed(`${startsThreadInFollowed} and place < $1 and place > least(channel.read_up_to, $2 - 1)`)} ${newestFirst}) event
      offset 0) event`,
};

export const membersOf = ({ thread, channelId, record }: BareRow): Members =>
  thread ? replies : channelId ? channelPosts : record ? records : reactions;

/** The first subquery gives each parameter its type, because no statement uses all of them. */
export const selectMembers = ({ select }: Members): string => `with ${hiddenFrom('$3::uuid')}
  select wanted.index::int, members.*
  from (select $1::bigint, $2::bigint, $3::uuid, ${Object.values(filter).join(', ')}, $13::int, $14::bigint) parameters,
    unnest($10::uuid[], $11::bigint[], $12::text[]) with ordinality as wanted (subject, number, name, index), lateral (${select} offset 0) members`;
