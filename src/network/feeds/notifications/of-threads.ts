import { limits } from '../../../config/limits.ts';
import { latestReplyOf } from '../../content/thread-follows/latest-replies.ts';
import { hasMutedThread, isHiddenReply, threadOf } from '../../content/threads/rules.ts';
import { hasMutedWord } from '../../graph/filters/queries.ts';
import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, isHidden, isLimited, type UserSql } from '../../visibility/accounts-sql.ts';
import { canBeNotifiedOf } from '../../visibility/sql.ts';
import { isUnseen, seenIn, threadStart } from '../channel-activity/read-sql.ts';
import { isImported } from './new-posts.ts';
import { isMarkedSql, readMarkerSql } from './read-markers.ts';
import { repeatState } from './repeats-sql.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import { isKnownSender } from './accepted-senders.ts';
import type { Source } from './source.ts';
import { isAlsoMention } from './stored.ts';
import { selectNotified } from './table.ts';

// A list has one notification for each followed thread. It is sorted by the position of the thread's latest reply, which is indexed,
// and shows the latest reply that belongs to it. A reply that is the recipient's own, is hidden from them or notifies them in another way
// can therefore move it up, but never makes it unread. It then stands just below that reply, so that no two notifications share a cursor.
//
// Subscriptions, Web Push and the notification feed instead ask about one reply at a time.

/** A condition on the reply `posts`. It includes the rules of rules-sql.ts, so that a hidden reply does not hide the one before it. */
const concerns = (recipient: UserSql): string => `(not posts.history and not ${isImported} and not ${isHidden(recipient, 'posts.author_id')}
  and (not ${isLimited('posts.author_id')} or posts.author_id = ${recipient} or ${doesFollow(recipient, 'posts.author_id')})
  and ${canBeNotifiedOf(recipient, 'posts')} and not ${hasMutedWord(recipient, 'posts.id')} and not ${isHiddenReply('posts')}) is true`;

/** Selects the newest reply in the row `thread` up to a position that meets the condition, and that came after the user began to follow. */
const selectNewest = (upTo: string, condition: string): string => `
  select post.* from (select post_id, place from ${live}.replies where thread_id = thread.id and place > thread.since and place <= ${upTo}
      order by place desc limit ${limits.threadRepliesExaminedMax}) recent,
    lateral (select * from ${live}.posts where posts.id = recent.post_id and ${condition} offset 0) post
  order by recent.place desc limit 1`;

/** Whether the recipient has read the reply in its thread, or marked its notification by itself. */
const hasRead = (recipient: UserSql, reply: string): string => `(${isMarkedSql(recipient, `${reply}.place`)}
  or (select not ${isUnseen(`${reply}.place`)} from ${seenIn(recipient, 'thread.id', threadStart(recipient, 'thread.id', `${reply}.channel_id`))}))`;

/** A condition on the reply `posts` in the row `thread`: it causes a notification of another kind, and none of the kind `THREAD`. */
function notifiesOtherwise(recipient: UserSql): string {
  const asNewPost = `posts.parent_author_id = posts.author_id and posts.channel_id is null and exists (select from ${live}.follow_options chosen
    where (follower, followee, option) = (${recipient}, posts.author_id, 'notify') and chosen.place < posts.place)`;
  return `coalesce((select not ${joinsThread(recipient, 'notified', 'posts', 'thread.id')} from ${selectNotified(recipient, 'posts.place')} and not is_channel_reply),
    (select ${isAlsoMention(recipient)} from (select posts.id as post_id, posts.place) event) or (${asNewPost}) is true)`;
}

/** A condition on the reply `posts` in the row `thread`: it notifies the recipient as `THREAD`. */
export const belongsToThread = (recipient: UserSql): string =>
  `(posts.author_id <> ${recipient} and ${concerns(recipient)} and not ${notifiesOtherwise(recipient)}) is true`;

/**
 * A thread that a user follows takes in the replies that address them, with two exceptions. Those to one of their own replies are personal,
 * and following a thread must not let strangers past the user's filter.
 */
const joinsThread = (recipient: UserSql, notification: string, reply: string, thread: string): string =>
  `((${notification}.kind = 'CONVERSATION' or ${notification}.kind = 'REPLY' and ${reply}.in_reply_to = ${thread})
    and (not ${hasChosen(recipient, 'strangersApart')} or ${isKnownSender(recipient, `${notification}.actor`)}))`;

/** A condition on the `REPLY` or `CONVERSATION` in the row `event`, and its reply `post`: `THREAD` takes its place. */
export const isReplacedByThread = (recipient: UserSql): string => `exists (select from ${followedBy(recipient)}
  and followed.thread_id = ${threadOf('post.id')} and followed.place < event.place and ${joinsThread(recipient, 'event', 'post', 'followed.thread_id')}
  and (select not ${isImported} from (select post.migrated_id, post.remote, post.created_at, post.id) posts) offset 0)`;

/**
 * `threads` selects `id`, `since` and `place`. `shown` selects the reply for the row `thread`. A thread without one keeps its row, because a
 * source must fill its batch.
 */
function selectNotifications(recipient: UserSql, threads: string, shown: string, series = `'{}'`): string {
  return `select thread.place - (reply.place is distinct from thread.place)::int as place, 'THREAD'::text as kind,
      reply.author_id as actor, reply.id as post_id, reply.created_at as notified_at,
      case when reply.id is not null then (${series} || jsonb_build_object('isRead', ${hasRead(recipient, 'reply')},
        'thread', json_build_object('id', thread.id, 'place', reply.place::text)))::json end as about
    from ${threads} thread left join lateral (select * from (${shown}) reply where not ${hasMutedThread(recipient, 'thread.id')} offset 0) reply on true`;
}

const followedBy = (recipient: UserSql): string => `${live}.followed_threads followed where followed.user_id = ${recipient}`;

/** For lists. */
export const threadSource: Source = {
  kinds: ['THREAD'],
  hasRows: ({ recipient }) => `exists (select from ${followedBy(recipient)})`,
  rows({ recipient, filter, nearestOrAbove }) {
    const selectThreads = (place: string) =>
      `select thread_id as id, followed.place as since, ${place} as place from ${followedBy(recipient)}`;
    const threads = nearestOrAbove(`${nearestOrAbove(`${selectThreads('latest_reply')} and latest_reply > 0`)}
      union all select * from (${selectThreads(latestReplyOf('followed.thread_id'))} and latest_reply is null offset 0) crowded where place > since`);
    const isWanted = `(${filter.excluded} ? ('THREAD-' || thread.id)) is not true`;
    return selectNotifications(recipient, threads, selectNewest('thread.place', `${isWanted} and ${belongsToThread(recipient)}`));
  },
  isValid: () => 'event.post_id is not null',
  details: () => 'event.about',
};

/** For one reply, at the position `wanted.place`. It continues a series if the reply before it is unread. */
export const threadReplySource: Source = {
  ...threadSource,
  rows({ recipient }) {
    const threads = `(select followed.thread_id as id, followed.place as since, posts.place, posts.id as post_id
      from ${live}.posts join ${live}.replies on post_id = posts.id, ${followedBy(recipient)}
        and followed.thread_id = replies.thread_id and posts.place = wanted.place and followed.place < posts.place offset 0)`;
    const readUpTo = `greatest(thread.since, ${readMarkerSql(recipient)}, seen.up_to)`;
    const began = `(select created_at from ${seenIn(recipient, 'thread.id', threadStart(recipient, 'thread.id', 'reply.channel_id'))}, lateral (
        select post_id, place from ${live}.replies where thread_id = thread.id and place > ${readUpTo} order by place limit 1) first
      join ${live}.posts on posts.id = first.post_id)`;
    const repeat = `(select ${repeatState(began, 'earlier.created_at', 'reply.created_at')}
      from (${selectNewest('thread.place - 1', concerns(recipient))}) earlier
      where earlier.author_id <> ${recipient} and earlier.place > ${readMarkerSql(recipient)} and not ${hasRead(recipient, 'earlier')})`;
    return selectNotifications(
      recipient,
      threads,
      `select * from ${live}.posts where id = thread.post_id and ${belongsToThread(recipient)}`,
      `jsonb_build_object('seriesId', thread.id) || coalesce(${repeat}, '{}')`,
    );
  },
};
