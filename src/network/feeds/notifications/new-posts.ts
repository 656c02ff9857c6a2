import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { isSilent } from '../../content/posts/details.ts';
import { live } from '../../model/sql/live-schema.ts';
import { idTimestampSql } from '../../model/sql/post-time.ts';
import { clockSkewMsMax, idTimestamp } from '../../model/values/post-id.ts';
import { postPattern, type PostText } from '../../graph/filters/patterns.ts';
import { selectHidingPatterns } from '../../graph/filters/queries.ts';
import { isHidden, isInactive, type UserSql } from '../../visibility/accounts-sql.ts';
import { isInChannel, isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';
import { ofPost, type Source, type SourceScope } from './source.ts';
import { isAlsoMention } from './stored.ts';
import { wasNotifiedAt } from './table.ts';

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
export const isImported = `(posts.migrated_id is not null or posts.remote is null and posts.created_at - ${idTimestampSql('posts.id')} >= ${clockSkewMsMax})`;

const chosenBy = (recipient: UserSql): string =>
  `${live}.follow_options chosen where chosen.follower = ${recipient} and chosen.option = 'notify'`;

/** A post that also mentions, quotes or addresses the recipient counts only as that. */
export const newPostSource: Source = {
  kinds: ['POST'],
  hasRows: ({ recipient }) => `exists (select from ${chosenBy(recipient)})`,
  rows: selectNewPosts,
  isValid: ({
    recipient,
  }) => `event.actor <> ${recipient} and not ${wasNotifiedAt(recipient, 'event.place')} and not ${isAlsoMention(recipient)}
    and not exists (select from ${live}.mentions join ${live}.users named using (user_key)
      where mentions.post_id = event.post_id and (${isHidden(recipient, 'named.id')} and not ${isInactive('named.id')}) is true offset 0)`,
  details: ({ recipient }) => `(jsonb_strip_nulls(jsonb_build_object('channelId', event.channel_id)) || coalesce((
    select jsonb_build_object('filterCheck', ${ofPost(filterCheck)})
    from (select array(${selectHidingPatterns(recipient)}) as patterns offset 0) hiding where patterns <> '{}'), '{}'))::json`,
};

function selectNewPosts({ recipient, filter, nearest }: SourceScope): string {
  const selectPosts = (condition: string) => nearest(selectPostsOfFollowed(condition));
  const ofUser = `author_id = followed.id and (followed.id = ${filter.actor}) is not false and ${isOnAuthorsTimeline}
    and (in_reply_to is null or parent_author_id = author_id)`;
  // `followed.id` is a user or a channel, so one of the two lists is empty.
  return `select found.* from ${selectFollowed(recipient, `(${filter.excluded} ? ('POST-' || chosen.followee)) is not true`)}
    cross join lateral (${selectPosts(ofUser)} union all ${selectPosts(startsThreadInFollowed)}) found`;
}

/** The row `followed`, for each user or channel that the recipient wants to be notified about. `condition` is on the row `chosen`. */
export const selectFollowed = (recipient: UserSql, condition: string): string => `(
  select chosen.followee as id, (select greatest(chosen.place, ${approvedAt}) from ${live}.follows
    where (follows.follower, follows.followee) = (chosen.follower, chosen.followee)) as since
  from ${chosenBy(recipient)} and ${condition} and ${isHidden(recipient, 'chosen.followee')} is not true offset 0) followed`;

export const startsThreadInFollowed = `${isInChannel('followed.id')} and in_reply_to is null`;

export const selectPostsOfFollowed = (condition: string): string =>
  `select place, 'POST'::text as kind, author_id as actor, id as post_id, created_at as notified_at, channel_id from ${live}.posts
    where ${condition} and place > followed.since and not ${isImported}`;

/**
 * A post and the patterns that would hide it. SQL cannot compare them, because `post_patterns` omits plain posts to keep posting cheap.
 */
export interface FilterCheck extends PostText {
  readonly patterns: readonly string[];
}

const filterCheck = `json_build_object('text', text, 'contentWarning', content_warning, 'poll', poll::json,
  'media', coalesce(media, '[]')::json, 'patterns', hiding.patterns)`;

export function passesFilters({ patterns, ...post }: FilterCheck): boolean {
  const text = postPattern(post);
  return !patterns.some((pattern) => text.includes(pattern));
}
