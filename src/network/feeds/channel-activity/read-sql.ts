import { limits } from '../../../config/limits.ts';
import { followsThreadSince } from '../../content/thread-follows/queries.ts';
import { hasMutedThread, isHiddenReply } from '../../content/threads/rules.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive, type UserSql } from '../../visibility/accounts-sql.ts';
import { canViewPost, isWithheld, passesHomeRules } from '../../visibility/sql.ts';

// What a user has read, as SQL fragments. It is worked out when someone asks, so a new post writes nothing for its readers.
//
// A post is read if it is older than the user's membership, than their marker for its channel or for all channels, or than their marker for
// its thread. A thread is a tree that nobody reads in the order of the log, so its marker also lists the later posts that were read.

/** The `channel_id` of a marker for all of the user's channels. */
export const allChannels = '00000000-0000-0000-0000-000000000000';

/**
 * The position up to which a channel's posts count as read. Null unless the user is a member and the channel is active. A follow keeps the
 * position of the request, so the approval is looked up. A member whom a revert has brought back counts from when they last joined.
 */
export const channelReadUpTo = (user: UserSql, channel: string): string => `(select greatest(
    least(greatest(member.place, (select place from ${live}.acceptances yes where (yes.followee, yes.follower) = (member.followee, ${user}))),
      (select max(place) from ${live}.channel_joins where (user_id, channel_id) = (${user}, member.followee))),
    (select place from starling.channel_read_marks where (user_id, channel_id) = (${user}, member.followee)),
    (select place from starling.channel_read_marks where (user_id, channel_id) = (${user}, '${allChannels}')),
    (select max(place) from starling.channel_read_start))
  from ${live}.follows member where (member.follower, member.followee) = (${user}, ${channel}) and not ${isInactive('member.followee')})`;

/** Where unread posts can begin in a thread. Nothing is unread for a user who neither is in its channel nor follows it. */
export const threadStart = (user: UserSql, thread: string, channel: string): string =>
  `coalesce(${channelReadUpTo(user, channel)}, ${followsThreadSince(user, thread)}, ${2n ** 63n - 1n})`;

/** The row `seen`, with the user's marker for the thread. Everything up to `start` counts as read too. */
export const seenIn = (user: UserSql, thread: string, start: string): string => `lateral (
  select greatest(${start}, mark.place) as up_to, coalesce(mark.singles, '{}') as singles from (select) one
  left join starling.thread_read_marks mark on (mark.user_id, mark.thread_id) = (${user}, ${thread}) offset 0) seen`;

/** Needs the row `seen`. */
export const isUnseen = (place: string): string => `(${place} > seen.up_to and ${place} <> all(seen.singles))`;

/**
 * A condition on a row of `posts`, which needs `hiddenFrom(user)`. A channel's page shows its managers every post, but those that they have
 * muted or blocked must not call them back or reach their email.
 */
export const isWanted = (user: UserSql): string => `(${passesHomeRules(user)} and not ${isWithheld(user, 'posts.author_id')}) is true`;

/** Members have seen the migrated posts in the product, and must get no email about them. */
export const isNewsTo = (user: UserSql): string => `posts.author_id <> ${user} and not posts.history and posts.migrated_id is null`;

/** A condition on a row of `posts`, which needs `hiddenFrom(user)`. */
export const canBeUnread = (user: UserSql): string =>
  `(${isNewsTo(user)} and ${isWanted(user)} and ${canViewPost(user)} and (posts.in_reply_to is null or not ${isHiddenReply('posts')})) is true`;

/** Selects the id and place of the unread replies among a thread's newest, newest first. Needs the row `seen`, and `hiddenFrom(user)`. */
export const selectUnreadReplies = (user: UserSql, thread: string): string => `select post_id, place from (
    select post_id, place from ${live}.replies where thread_id = ${thread} and place > greatest(seen.up_to, (select max(place) from starling.reply_read_start))
      and not ${hasMutedThread(user, thread)}
    order by place desc limit ${limits.threadRepliesExaminedMax}) reply
  where ${isUnseen('reply.place')} and (select ${canBeUnread(user)} from ${live}.posts where posts.id = reply.post_id) order by place desc`;

/** The place of the thread's first post if that is unread, and otherwise null. Needs the row `seen`, and `hiddenFrom(user)`. */
export const unreadFirstPost = (user: UserSql, thread: string): string =>
  `(select place from ${live}.posts where posts.id = ${thread} and (${isUnseen('posts.place')} and ${canBeUnread(user)}) is true)`;
