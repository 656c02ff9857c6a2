import { live } from '../model/live-schema.ts';

// Account visibility in SQL. accounts-policy.ts explains the rules.
//
// Except for `hiddenFrom`, each function returns a boolean SQL expression. `viewer` evaluates to null for an anonymous viewer.

/**
 * A user id in SQL: a parameter, or a column qualified by its table. A bare `user_id` would refer to the column of that name in `absences`, and one
 * inactive account would then hide everyone.
 */
export type UserSql = `$${number}` | `$${number}::uuid` | `${string}.${string}`;

/** The account is suspended or deleted. */
export function isInactive(user: UserSql): string {
  return `exists (select from ${live}.absences where absences.user_id = ${user})`;
}

export function isBlocked(viewer: UserSql, other: UserSql): string {
  return `(${isInactive(other)} or exists (
    select from ${live}.blocks where (blocker, blocked) = (${viewer}, ${other}) or (blocker, blocked) = (${other}, ${viewer})))`;
}

/** Needs no `hiddenFrom`, so it suits statements with many viewers. */
export function isHidden(viewer: UserSql, other: UserSql): string {
  return `(${isBlocked(viewer, other)} or exists (select from ${live}.mutes where (muter, muted) = (${viewer}, ${other})))`;
}

export function doesFollow(viewer: UserSql, other: UserSql): string {
  return `exists (select from ${live}.follows where (follower, followee) = (${viewer}, ${other}))`;
}

/** The common table expression `hidden`: everyone the viewer mutes, blocks or is blocked by. It may contain duplicates. */
export function hiddenFrom(viewer: string): string {
  return `hidden as materialized (
    select blocked as id from ${live}.blocks where blocker = ${viewer}
    union all select blocker from ${live}.blocks where blocked = ${viewer}
    union all select muted from ${live}.mutes where muter = ${viewer})`;
}

/** Needs `hiddenFrom`. This form makes PostgreSQL use a hash table, because there may be thousands of rows. `user` may be null. */
export function isMutedOrBlocked(user: string): string {
  return `coalesce(${user} in (select id from hidden), false)`;
}

export function isLimited(user: UserSql): string {
  return `exists (select from ${live}.limitations where limitations.user_id = ${user})`;
}

/** Unlike `isInactive`, this is false for a suspended account. */
export const isDeleted = (user: string): string =>
  `exists (select from ${live}.absences where absences.user_id = ${user} and state <> 'suspended')`;
