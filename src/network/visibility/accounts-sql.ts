import { live } from '../model/sql/live-schema.ts';

// Account visibility in SQL. accounts-policy.ts explains the rules.
//
// Except for the common table expressions, each function returns a boolean SQL expression. `viewer` evaluates to null for an anonymous viewer.
// `offset 0` keeps a subquery a single index lookup. Without it, PostgreSQL may first collect all of the viewer's follows or mutes.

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
  return `(${isInactive(other)} or ${haveBlock(viewer, other)})`;
}

/** One of the two blocks the other. */
export function haveBlock(one: UserSql, other: UserSql): string {
  return `exists (select from ${live}.blocks where (blocker, blocked) = (${one}, ${other}) or (blocker, blocked) = (${other}, ${one}))`;
}

/** Most viewers block no domain. If `viewer` is a parameter, the first condition is evaluated once per statement. */
export function blocksDomainOf(viewer: string, other: UserSql, schema: string = live): string {
  const blocksAny = `select from ${schema}.domain_blocks where domain_blocks.user_id = ${viewer}`;
  return `(exists (${blocksAny} offset 0)
    and exists (${blocksAny} and domain_blocks.domain = (select host from ${schema}.users hosted where hosted.id = ${other}) offset 0))`;
}

/** Needs no `hiddenFrom`, so it suits statements with many viewers. */
export function isHidden(viewer: UserSql, other: UserSql): string {
  return `(${isBlocked(viewer, other)} or ${blocksDomainOf(viewer, other)}
    or exists (select from ${live}.mutes where (muter, muted) = (${viewer}, ${other}) offset 0))`;
}

export function doesFollow(viewer: UserSql, other: UserSql): string {
  return `exists (select from ${live}.follows where (follower, followee) = (${viewer}, ${other}) offset 0)`;
}

/** Everyone the viewer mutes, blocks or is blocked by. It may contain duplicates. */
const selectHidden = (viewer: string): string => `
  select blocked as id from ${live}.blocks where blocker = ${viewer}
  union all select blocker from ${live}.blocks where blocked = ${viewer}
  union all select muted from ${live}.mutes where muter = ${viewer}`;

const preloadedMax = 100;

/**
 * The common table expressions for `isMutedOrBlocked`. Most viewers hide few users, who all fit in `preloaded_hidden`. If there are more,
 * each user on the page is looked up in `other_hidden`.
 */
export function hiddenFrom(viewer: string): string {
  return `preloaded_hidden as materialized (${selectHidden(viewer)} limit ${preloadedMax}),
    other_hidden as not materialized (
      select id from (${selectHidden(viewer)}) everyone where (select count(*) from preloaded_hidden) = ${preloadedMax})`;
}

/** Like `hiddenFrom`, but preloads everyone. This is cheaper for a statement that examines far more rows than it returns. */
export function allHiddenFrom(viewer: string): string {
  return `preloaded_hidden as materialized (${selectHidden(viewer)}), other_hidden as not materialized (select null::uuid as id where false)`;
}

/** Needs `hiddenFrom` or `allHiddenFrom`. `in` makes PostgreSQL use a hash table. `user` may be null. */
export function isMutedOrBlocked(user: UserSql): string {
  return `(coalesce(${user} in (select id from preloaded_hidden), false) or exists (select from other_hidden where id = ${user} offset 0))`;
}

export function isLimited(user: UserSql): string {
  return `exists (select from ${live}.limitations where limitations.user_id = ${user})`;
}

/** Unlike `isInactive`, this is false for a suspended account. */
export const isDeleted = (user: string, schema: string = live): string =>
  `exists (select from ${schema}.absences where absences.user_id = ${user} and state <> 'suspended')`;
