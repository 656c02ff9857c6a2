import type { Context } from '../../model/context.ts';
import { isHidden, isLimited, type UserSql } from '../../visibility/accounts-sql.ts';
import { hasChosen } from './table.ts';

// The rules for lists that people are in merely because they have an account: the directory, and the members of a default channel.

/** The users of a backend-only system are a product's customers, so only that product's server may list them and its staff. */
export function revealsMembers({ services, hasServerKey }: Context): boolean {
  return !services.backendOnly || hasServerKey;
}

/** An SQL condition. `is not true` keeps its parts lookups for each row. As joins, they could read all of the viewer's blocks. */
export const isInDirectory = (viewer: UserSql, member: UserSql): string =>
  `(${isHidden(viewer, member)} or ${isLimited(member)} or ${hasChosen(member, 'notSuggested')}) is not true`;
