import type { UserSql } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import { isInAudience } from '../../visibility/sql.ts';

// THE RULES OF THREADS, as pieces of SQL. Their arguments are parameters, or columns with the names of their tables.

/** The id of the first post of a post's thread. */
export const threadOf = (post: string): string =>
  `coalesce((select link.thread_id from ${live}.thread_links link where link.post_id = ${post}), ${post})`;

/** Who began the thread of a post; null once its first post is gone. */
export const starterOf = (post: string): string =>
  `(select opening.author_id from ${live}.posts opening where opening.id = ${threadOf(post)})`;

/** Over a row `said` of `answer_rules`: may the user answer? `isFollowed`: by who began the thread. */
export const ruleAllows = (user: UserSql, isFollowed: string): string => `(said.rule = 'everybody' or said.starter = ${user}
  or (said.rule = 'followed' and ${isFollowed})
  or (said.rule <> 'nobody' and exists (select from ${live}.mentions named
    where named.post_id = said.thread_id and named.handle = (select who.handle from ${live}.users who where who.id = ${user}))))`;

/**
 * Did a gateway let the answer through a moment before it knew that the thread had closed? No table says who was followed at that time, so there the
 * gateway's word stands. An imported reply was allowed where it was written.
 */
const cameTooLate = (post: string): string => `(
  select not ${ruleAllows(`(select late.author_id from ${live}.posts late where late.id = answer.post_id)`, 'true')}
  from ${live}.thread_links answer cross join lateral (
    select * from ${live}.answer_rules where thread_id = answer.thread_id and place < answer.place order by place desc limit 1) said
  where answer.post_id = ${post} and not exists (select from ${live}.history_dates dated where dated.place = answer.place))`;

/** Is the answer folded for everybody? One that came too late is, until somebody unhides it. */
export const isHiddenReply = (post: string): string =>
  `coalesce((select bool_or(mark.hides) from ${live}.hidden_answers mark where mark.post_id = ${post}), ${cameTooLate(post)}, false)`;

/** Over a row of `posts`. Who began the thread may hide an answer, and who is answered by it; nobody their own, or one of who began. */
export const mayHide = (user: UserSql): string => `coalesce(posts.author_id <> ${user} and ${isInAudience(user, 'posts')}
  and ${user} in (posts.parent_author_id, ${starterOf('posts.id')}) and posts.author_id is distinct from ${starterOf('posts.id')}, false)`;

/** Had the user left the thread of the post, at a place of the log? */
export const hadLeftThread = (user: string, post: string, place: string): string => `exists (
  select from ${live}.left_threads quit where quit.user_id = ${user} and quit.thread_id = ${threadOf(post)} and quit.place < ${place})`;

/** Is a notification held back? Nobody is told of a hidden answer, or of anything in a thread after leaving it. */
export const isNotificationSuppressed = (recipient: string, kind: string, post: string, place: string): string =>
  `(${hadLeftThread(recipient, post, place)} or (${kind} in ('REPLY', 'CONVERSATION', 'MENTION') and ${isHiddenReply(post)}))`;
