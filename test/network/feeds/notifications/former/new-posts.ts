import { mergeByPlace } from '../../../../../src/network/model/sql/merge-by-place.ts';
import type { DomainEvent } from '../../../../../src/events/event-types.ts';
import type { UserId } from '../../../../../src/events/ids.ts';
import { hadLeftThread } from './thread-rules.ts';
import { postPattern, type PostText } from '../../../../../src/network/graph/filters/patterns.ts';
import { selectHidingPatterns } from './filter-queries.ts';
import { live } from '../../../../../src/network/model/sql/live-schema.ts';
import { clockSkewMsMax, idTimestamp } from '../../../../../src/network/model/values/post-id.ts';
import { isInactive, type UserSql } from '../../../../../src/network/visibility/accounts-sql.ts';
import { wasNotifiedAt } from '../../../../../src/network/feeds/notifications/table.ts';
import { isSilent } from '../../../../../src/network/content/posts/details.ts';
import { isWithheld, isInAudienceAsFollower } from '../../../../../src/network/visibility/sql.ts';
import type { Order } from '../../../../../src/projections/pages.ts';
import { isInChannel, isOnAuthorsTimeline } from '../../../../../src/network/visibility/timelines-sql.ts';

// Notifications for the follow option `notify`. Like the home timeline, they are merged on read, so a post costs no additional row however
// many followers it notifies.

/** Whether the event is a post that is neither imported, nor a reply to someone else or in a channel. */
export function mayNotifyFollowers(event: DomainEvent, author: UserId, committedAt: number): boolean {
  if (event.type !== 'PostCreated' || isSilent(event)) return false;
  if (!event.details?.remote && committedAt - idTimestamp(event.postId) >= clockSkewMsMax) return false;
  return event.inReplyTo === undefined || (event.inReplyTo.authorId === author && !event.details?.channel);
}

/** The position at which the row `follows` stopped being a request. Null if it never was one. */
const approvedAt = `(select least(locks.ended, (select yes.place from ${live}.acceptances yes
      where (yes.followee, yes.follower) = (follows.followee, follows.follower) and yes.place > follows.place))
  from ${live}.locks where locks.user_id = follows.followee and locks.place < follows.place and coalesce(locks.ended > follows.place, true) limit 1)`;

/** As in `postTime`, an id that is much older than its commit belongs to an imported post. */
const isImported = `(posts.migrated_id is not null or posts.remote is null and posts.created_at - ('x' || left(replace(posts.id::text, '-', ''), 12))::bit(48)::bigint >= ${clockSkewMsMax})`;

/** `author.id` is a user or a channel, so one of the two is empty. */
const selectPosts = (actor: string, condition: string): string[] =>
  [
    `author_id = author.id and (author.id = ${actor}) is not false and ${isOnAuthorsTimeline}
      and (in_reply_to is null or parent_author_id = author_id)`,
    `${isInChannel('author.id')} and in_reply_to is null`,
  ].map((source) => `select * from ${live}.posts where ${source} and place > author.since and ${condition}`);

/** A post that also mentions, quotes or addresses the recipient counts only as that. `actor` may be null. */
export const newPostsFor = (
  recipient: UserSql,
  hides: (other: UserSql) => string,
  actor: string,
  condition: string,
  order: Order,
  limit: string,
): string => `
  select newest.* from (
    select chosen.followee as id, (select greatest(chosen.place, ${approvedAt}) from ${live}.follows
        where (follows.follower, follows.followee) = (chosen.follower, chosen.followee)) as since
    from ${live}.follow_options chosen
    where chosen.follower = ${recipient} and chosen.option = 'notify' and not ${hides('chosen.followee')} offset 0
  ) author cross join lateral (
    select place, 'POST'::text, author_id, posts.id, created_at from (${mergeByPlace(selectPosts(actor, condition), order)}) posts
    where ${isInAudienceAsFollower(recipient)} and (channel_id is null or (author_id <> ${recipient} and (author_id = ${actor}) is not false
        and not ${hides('posts.author_id')} and not ${isWithheld(recipient, 'posts.author_id')}))
      -- The OR keeps PostgreSQL from planning a join, which would lose the index order and read all of the author's posts.
      and not (${isImported} or ${hadLeftThread(recipient, 'posts.id', 'posts.place')})
      and not ${wasNotifiedAt(recipient, 'posts.place')}
      and not exists (select from ${live}.mentions join ${live}.users named using (handle) where mentions.post_id = posts.id
        and ((named.id = ${recipient} and mentions.place = posts.place) or (${hides('named.id')} and not ${isInactive('named.id')})) offset 0)
    order by place ${order} limit ${limit}
  ) newest`;

/**
 * A post and the patterns that would hide it. SQL cannot compare them, because `post_patterns` omits plain posts to keep posting cheap.
 */
export interface FilterCheck extends PostText {
  readonly patterns: readonly string[];
}

/** An SQL condition on the notification `page`. */
export const needsFilterCheck = (recipient: UserSql): string => `(page.kind = 'POST' and exists (${selectHidingPatterns(recipient)}))`;

/** The `FilterCheck` of the notification `page`, or null if it needs none. */
export const filterCheckSql = (recipient: UserSql): string => `case when ${needsFilterCheck(recipient)} then (
  select json_build_object('text', text, 'contentWarning', content_warning, 'poll', poll::json, 'media', coalesce(media, '[]')::json,
    'patterns', array(${selectHidingPatterns(recipient)}))
  from ${live}.posts where posts.id = page.post_id) end`;

export function passesFilters(check: FilterCheck | null): boolean {
  if (check === null) return true;
  const text = postPattern(check);
  return !check.patterns.some((pattern) => text.includes(pattern));
}
