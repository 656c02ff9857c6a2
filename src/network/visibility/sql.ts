import { live } from '../model/sql/live-schema.ts';
import { blocksDomainOf, haveBlock, isMutedOrBlocked, isInactive, isLimited, type UserSql, doesFollow } from './accounts-sql.ts';
import { byAudience, hasCustomAudience, type ByAudience } from '../model/values/audience.ts';

// Post visibility in SQL. policy.ts explains the rules, and has the same functions in the same order.
//
// Each function returns a boolean SQL expression. `viewer` evaluates to null for an anonymous viewer, and `post` is the alias of a row of `posts`.
// `offset 0` keeps a subquery a single index lookup. Without it, PostgreSQL may first collect all of the viewer's follows or mentions.

export function canViewPost(viewer: UserSql, post = 'posts'): string {
  const author = `${post}.author_id` as const;
  return `(not ${isInactive(author)} and ${isMeantForUnless(`${haveBlock(viewer, author)} or ${isWithheld(viewer, author)}`, viewer, post)})`;
}

export function isMeantFor(viewer: UserSql, post = 'posts'): string {
  return isMeantForUnless(isWithheld(viewer, `${post}.author_id`), viewer, post);
}

const isMeantForUnless = (isHidden: string, viewer: UserSql, post: string): string =>
  `((not (${isHidden}) or ${managesChannelOf(viewer, post)}) and ${isInAudience(viewer, post)}
    and not ${blocksDomainOf(viewer, `${post}.author_id`)})`;

export function managesChannelOf(viewer: string, post: string): string {
  return `exists (select from ${live}.channel_managers managing where (managing.channel_id, managing.user_id) = (${post}.channel_id, ${viewer}) offset 0)`;
}

export function isWithheld(viewer: string, author: UserSql): string {
  return `(${isLimited(author)} and ${author} is distinct from ${viewer}
    and not exists (select from ${live}.follows reads where reads.follower = ${viewer} and reads.followee = ${author} offset 0))`;
}

export function isInAudience(viewer: UserSql, post: string): string {
  return `(not ${isHiddenFromVisitor(viewer, post)} and (${isInBaseAudience(viewer, post)} or ${isAddedByMention(viewer, post)}))`;
}

const isAddedByMention = (viewer: UserSql, post: string): string =>
  `exists (select from ${live}.mentions named join ${live}.users reader using (user_key)
    where named.post_id = ${post}.id and not ${hasCustomAudience(post)} and reader.id = ${viewer} offset 0)`;

export function isHiddenFromVisitor(viewer: string, post: string): string {
  return `(${viewer}::uuid is null and exists (select from ${live}.remote_actors chooser where chooser.user_id = ${post}.author_id
    and (hidden_from_visitors = 'all' or (hidden_from_visitors = 'unlisted' and ${post}.unlisted)) offset 0))`;
}

export function isInBaseAudience(viewer: UserSql, post: string): string {
  return isAuthorOr(viewer, post, readerRules(viewer, post));
}

/** For each audience, the condition under which a viewer other than the author can read the post. */
function readerRules(viewer: UserSql, post: string): ByAudience {
  return {
    everyone: 'true',
    followers: `coalesce(${viewer} = ${post}.parent_author_id, false)
      or exists (select from ${live}.follows reads where reads.follower = ${viewer} and reads.followee = ${post}.author_id offset 0)`,
    channel: canReadChannel(viewer, post),
  };
}

const isAuthorOr = (viewer: UserSql, post: string, rules: ByAudience): string =>
  `(case when ${viewer} = ${post}.author_id then true else ${byAudience(post, rules)} end)`;

/** For a post that is in a channel. */
export function canReadChannel(viewer: UserSql, post: string): string {
  return `(not ${isInactive(`${post}.channel_id`)} and case when ${post}.in_open_channel
    then not exists (select from ${live}.blocks where (blocker, blocked) = (${post}.channel_id, ${viewer}) offset 0)
    else ${doesFollow(viewer, `${post}.channel_id`)} end)`;
}

/**
 * The post is in a channel that the viewer cannot read. Its author still sees it then, but must not learn who reacts to it. `postId` may be
 * null.
 */
export function isShutOutOfChannel(viewer: UserSql, postId: string): string {
  return `exists (select from ${live}.posts inside where inside.id = ${postId} and inside.in_channel and not ${canReadChannel(viewer, 'inside')} offset 0)`;
}

/** `isInAudience` and not `isShutOutOfChannel` in half as many lookups, for a viewer who is logged in. */
export function canBeNotifiedOf(viewer: UserSql, post: string): string {
  return `(${viewer} = ${post}.author_id and not ${post}.in_channel
    or ${byAudience(post, readerRules(viewer, post))} or ${isAddedByMention(viewer, post)})`;
}

/**
 * `isInAudience` for a viewer who follows the post's author or channel. It skips the audiences that include every such viewer, because their
 * subqueries would slow down each home timeline.
 */
export function isInAudienceAsFollower(viewer: UserSql, post = 'posts'): string {
  return isAuthorOr(viewer, post, { ...readerRules(viewer, post), followers: 'true', channel: 'true' });
}

// The rules for feeds read the row `posts`, and need `hiddenFrom(viewer)` in the statement's `with` clause.

export function passesMutesAndBlocks(viewer: string): string {
  // Most viewers hide nobody. The count is evaluated once per statement.
  return `(not ${blocksDomainOf(viewer, 'posts.author_id')} and ((select count(*) from preloaded_hidden) = 0 or posts.author_id = ${viewer} or not (
    ${isMutedOrBlocked('posts.author_id')} or ${isMutedOrBlocked('posts.parent_author_id')}
    or exists (select from ${live}.mentions join ${live}.users on users.user_key = mentions.user_key
      where mentions.post_id = posts.id and ${isMutedOrBlocked('users.id')}))))`;
}

export function passesFeedRules(viewer: string): string {
  return `((${passesMutesAndBlocks(viewer)} or ${managesChannelOf(viewer, 'posts')}) and not ${isInactive('posts.author_id')})`;
}

/** `passesFeedRules` without the exception for managers: for home timelines, and for lists that have no posts of channels. */
export function passesHomeRules(viewer: string): string {
  return `(${passesMutesAndBlocks(viewer)} and not ${isInactive('posts.author_id')})`;
}

export function isListedFor(viewer: string): string {
  return `(not posts.unlisted and ${passesHomeRules(viewer)} and not ${isLimited('posts.author_id')}
    and (posts.remote is null or not ${isHiddenFromVisitor(viewer, 'posts')}))`;
}
