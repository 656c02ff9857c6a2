import { live } from '../model/live-schema.ts';

// Who is hidden from whom, for all lists. A block hides two users from each other everywhere. A mute takes somebody out of the timelines, threads,
// search and notifications of who mutes, and out of nothing else. Who is suspended or deleted is hidden from everybody, with all posts and marks.
//
// `viewer`: SQL of a user's id; where it is null nobody is signed in, and nobody hidden.

/**
 * SQL of a user's id: a parameter, or a column with the name of its table. A bare `user_id` would mean the column of that name in `absences`, and everybody
 * would count as away as soon as one is.
 */
export type UserSql = `$${number}` | `$${number}::uuid` | `${string}.${string}`;

/** SQL of a boolean: is the account suspended or deleted? */
export function isInactive(user: UserSql): string {
  return `exists (select from ${live}.absences where absences.user_id = ${user})`;
}

/** SQL of a boolean: does one of the two block the other, or is the other away? */
export function isBlocked(viewer: UserSql, other: UserSql): string {
  return `(${isInactive(other)} or exists (
    select from ${live}.blocks where (blocker, blocked) = (${viewer}, ${other}) or (blocker, blocked) = (${other}, ${viewer})))`;
}

/** SQL of a boolean: do blocks or mutes hide the other one from the viewer? For many viewers in one statement. */
export function isHidden(viewer: UserSql, other: UserSql): string {
  return `(${isBlocked(viewer, other)} or exists (select from ${live}.mutes where (muter, muted) = (${viewer}, ${other})))`;
}

/** SQL of a boolean. */
export function doesFollow(viewer: UserSql, other: UserSql): string {
  return `exists (select from ${live}.follows where (follower, followee) = (${viewer}, ${other}))`;
}

/** A common table expression `hidden` of all whom blocks and mutes hide from the viewer; of some twice. */
export function hiddenFrom(viewer: string): string {
  return `hidden as materialized (
    select blocked as id from ${live}.blocks where blocker = ${viewer}
    union all select blocker from ${live}.blocks where blocked = ${viewer}
    union all select muted from ${live}.mutes where muter = ${viewer})`;
}

/** SQL of a boolean: is this user in `hidden`? It is looked up in a hash, since there may be thousands. `user` may be null. */
export function isInHidden(user: string): string {
  return `coalesce(${user} in (select id from hidden), false)`;
}

/**
 * SQL of a boolean over a row of `posts`: is it the viewer's own, or does the viewer hide nobody who wrote it, is answered by it or mentioned in it? Most
 * people hide nobody, which is found out once for the whole statement.
 */
export const showsNobodyUnwanted = (viewer: string): string => `((select count(*) from hidden) = 0 or posts.author_id = ${viewer} or not (
  ${isInHidden('posts.author_id')} or ${isInHidden('posts.parent_author_id')}
  or exists (select from ${live}.mentions join ${live}.users on users.handle = mentions.handle
    where mentions.post_id = posts.id and ${isInHidden('users.id')})))`;

/** The same, and the author is there. */
export const showsNobodyHidden = (viewer: string): string => `(${showsNobodyUnwanted(viewer)} and not ${isInactive('posts.author_id')})`;

/** SQL of a boolean. */
export function isLimited(user: UserSql): string {
  return `exists (select from ${live}.limitations where limitations.user_id = ${user})`;
}
