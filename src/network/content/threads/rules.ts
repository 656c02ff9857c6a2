import { limits } from '../../../config/limits.ts';
import { doesFollow, type UserSql } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import { canReadChannel, isInAudience } from '../../visibility/sql.ts';
import { replyAwaitsApproval } from '../interaction-policies/rules.ts';

// Thread rules as SQL fragments. Each argument is a query parameter or a table-qualified column.

/** The id of the first post of a post's thread. */
export const threadOf = (post: string, schema: string = live): string =>
  `coalesce((select link.thread_id from ${schema}.thread_links link where link.post_id = ${post}), ${post})`;

/** The number of replies at every depth. Without a first post, there is no counter, and the count stops at a limit. */
export const threadReplyCount = (thread: string): string => `coalesce(
  (select thread_reply_count from ${live}.posts opening where opening.id = ${thread}),
  (select count(*) from (select from ${live}.replies where replies.thread_id = ${thread} limit ${limits.threadRepliesExaminedMax}) some_replies))::int`;

/** The user who started a post's thread. Null if the first post was deleted. */
export const starterOf = (post: string): string =>
  `(select opening.author_id from ${live}.posts opening where opening.id = ${threadOf(post)})`;

/**
 * Whether the `answer_rules` row with the alias `reply_rule` lets the user reply. `isFollowed` is true if the thread's starter follows the user.
 */
export const ruleAllows = (user: UserSql, isFollowed: string): string => `(reply_rule.rule = 'everybody' or reply_rule.starter = ${user}
  or (reply_rule.rule = 'followed' and ${isFollowed})
  or (reply_rule.rule <> 'nobody' and exists (select from ${live}.mentions named
    where named.post_id = reply_rule.thread_id and named.user_key = (select who.user_key from ${live}.users who where who.id = ${user}))))`;

/**
 * Whether a reply violates the reply controls that applied at its log position. This happens if a gateway accepted the reply just before it
 * saw the new rule. Past follows are not stored, so the gateway's check of `followed` is trusted. Imported and migrated replies are exempt.
 */
const violatesReplyRule = (post: string): string => `(
  select not ${ruleAllows(`${post}.author_id`, 'true')}
  from ${live}.thread_links reply cross join lateral (
    select * from ${live}.answer_rules where thread_id = reply.thread_id and place < reply.place order by place desc limit 1) reply_rule
  where reply.post_id = ${post}.id and not ${post}.history and ${post}.migrated_id is null)`;

/**
 * Whether the reply is collapsed for everyone. A reply that violates the reply controls is collapsed until someone unhides it, and one that needs
 * the approval of a remote author until it has that. `post` is the alias of a row of `posts`.
 */
export const isHiddenReply = (post: string): string =>
  `coalesce((select bool_or(mark.hides) from ${live}.hidden_answers mark where mark.post_id = ${post}.id),
    ${violatesReplyRule(post)} is true or ${replyAwaitsApproval(post)})`;

/** A much cheaper condition that holds whenever `isHiddenReply` does. For an existing reply, only `AnswerHidden` can make it true. */
export const mayBeHiddenReply = (post: string): string => `(
  exists (select from ${live}.hidden_answers mark where mark.post_id = ${post} and mark.hides offset 0)
  or exists (select from ${live}.thread_links link where link.post_id = ${post} and (
    exists (select from ${live}.answer_rules earlier where earlier.thread_id = link.thread_id and earlier.place < link.place offset 0)
    or exists (select from ${live}.interaction_rules permit
      where (permit.post_id, permit.interaction) = (link.parent_id, 'reply') and permit.place < link.place offset 0)) offset 0))`;

/** A condition on a row of `posts`. Only members can reply in a channel or control its threads, even if it is open. */
export const canTakePart = (user: UserSql): string =>
  `(posts.channel_id is null or (${canReadChannel(user, 'posts')} and ${doesFollow(user, 'posts.channel_id')}))`;

export const isOutsideChannel = (user: UserSql, post: string): string =>
  `exists (select from ${live}.posts where posts.id = ${post} and not ${canTakePart(user)} offset 0)`;

/**
 * A condition on a row of `posts`. The thread's starter and the parent's author can hide a reply, unless it is their own or the starter's.
 */
export const canHide = (
  user: UserSql,
): string => `coalesce(posts.author_id <> ${user} and ${isInAudience(user, 'posts')} and ${canTakePart(user)}
  and ${user} in (posts.parent_author_id, ${starterOf('posts.id')}) and posts.author_id is distinct from ${starterOf('posts.id')}, false)`;

export const hasMutedThread = (user: string, thread: string): string =>
  `exists (select from ${live}.left_threads quit where (quit.user_id, quit.thread_id) = (${user}, ${thread}) offset 0)`;

/** Whether the user left the post's thread before the log position `place`. */
export const hadLeftThread = (user: string, post: string, place: string): string => `exists (
  select from ${live}.left_threads quit where quit.user_id = ${user} and quit.thread_id = ${threadOf(post)} and quit.place < ${place})`;
