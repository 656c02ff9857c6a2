import type { Context } from '../../model/context.ts';
import { isHidden, isLimited, type UserSql } from '../../visibility/accounts-sql.ts';
import { hasChosen } from './table.ts';
import { limits } from '../../../config/limits.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isChannel } from '../../model/values/channel.ts';

// The rules for lists that people are in merely because they have an account: the directory, the members of a default channel, and the
// follows and memberships that came with an invitation.

/** The users of a backend-only system are a product's customers, so only that product's server may list them and its staff. */
export function revealsMembers({ services, hasServerKey }: Context): boolean {
  return !services.backendOnly || hasServerKey;
}

/** An SQL condition. `is not true` keeps its parts lookups for each row. As joins, they could read all of the viewer's blocks. */
export const isInDirectory = (viewer: UserSql, member: UserSql): string =>
  `(${isHidden(viewer, member)} or ${isLimited(member)} or ${hasChosen(member, 'notSuggested')}) is not true`;

/** An SQL condition. Unlike `isInDirectory`, it accepts a visitor, and users always see themselves. */
export const isListedFor = (viewer: UserSql, member: UserSql): string =>
  `(${viewer} is not null and (${viewer} = ${member} or ${isInDirectory(viewer, member)}))`;

const commitOf = (row: string): string => `${row}.place / ${limits.eventsPerCommitMax}`;

/** A membership that came with the account, and that a revert has brought back. */
const isReassigned = `(${isChannel('follows.followee')} and exists (select from ${live}.assigned_memberships assigned
  where (assigned.user_id, assigned.channel_id) = (follows.follower, follows.followee) and exists (select from ${live}.channel_log step
    where (step.channel_id, kind, target_id) = (follows.followee, 'ROLE', follows.follower) and undoes is not null offset 0) offset 0))`;

/** An SQL condition on the row `follows`. A follow in the commit that created the account was not the follower's choice. */
export const isShownFollow = (viewer: UserSql): string =>
  `(${commitOf('follows')} <> (select ${commitOf('account')} from ${live}.users account where account.id = follows.follower) and not ${isReassigned}
    or follows.followee = ${viewer} or ${isListedFor(viewer, 'follows.follower')})`;
