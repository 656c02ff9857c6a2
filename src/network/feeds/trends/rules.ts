import { hasChosen } from '../../identity/privacy/table.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive, isLimited, type UserSql } from '../../visibility/accounts-sql.ts';
import type { TrendKind } from './events.ts';

// SQL conditions for trends. Whatever can change is checked both while ranking and for each request, because the ranking is cached.

export function isCountedAccount(user: UserSql): string {
  return `(not ${isInactive(user)} and not ${isLimited(user)}
    and not exists (select from ${live}.locks where locks.user_id = ${user} and ended is null))`;
}

export function isRemoved(kind: TrendKind, key: string): string {
  return `exists (select from ${live}.removed_trends removed where removed.kind = '${kind}' and removed.key = ${key})`;
}

/** A condition on `posts`. A content warning makes a post sensitive. */
export const canPostTrend = `(posts.in_reply_to is null and not posts.sensitive and not ${hasChosen('posts.author_id', 'notSuggested')}
  and not ${isRemoved('post', 'posts.id::text')})`;
