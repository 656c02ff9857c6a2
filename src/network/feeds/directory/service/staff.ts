import type { UserId } from '../../../../events/ids.ts';
import { when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import { getAccountSummary } from '../../../content/posts/service/account-summary.ts';
import { findStaff, type Role } from '../../../identity/roles/roles.ts';
import type { Context } from '../../../model/context.ts';
import type { AccountSummary } from '../../../model/rows/summaries.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { revealsMembers } from '../../../identity/privacy/listing.ts';

/** Operators come before moderators, and older accounts before newer ones. */
export async function listVisibleStaff(context: Context): Promise<UserRow[]> {
  if (!revealsMembers(context)) return [];
  const { services, loaders } = context;
  const staff = await Promise.all((await findStaff(services)).map((id) => loaders.users.load(id)));
  const rank = ({ id }: UserRow) => (services.operators.named.includes(id) ? 0 : 1);
  return staff.filter((user) => user !== null).toSorted((a, b) => rank(a) - rank(b) || a.createdAt - b.createdAt);
}

/** Only for display, because it may come from a cache. */
export function getVisibleRole(context: Context, id: UserId): MaybePromise<Role | null> {
  return when(getAccountSummary(context, id), (summary) => visibleRoleOf(context, id, summary));
}

/** It is the same for every caller, even one with a server key, because subscribers share results. */
export function visibleRoleOf({ services }: Context, id: UserId, { moderator }: AccountSummary): Role | null {
  if (services.backendOnly) return null;
  if (services.operators.named.includes(id)) return 'OPERATOR';
  return moderator ? 'MODERATOR' : null;
}
