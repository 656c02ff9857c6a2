import type { UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { findUserId, resolveUserId } from '../../model/lookups.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { hasRequested } from '../follow-requests/queries.ts';
import { doesFollow } from '../../visibility/accounts-sql.ts';

// A suspension hides an account, but can be lifted at any time. Users must be able to block, mute or unfollow the account before that
// happens.

/** Only the id and the handle are exposed, because the profile stays hidden. */
export interface SuspendedAccount {
  readonly id: UserId;
  readonly handle: Handle;
}

const suspended = `select users.id, handle from ${live}.absences join ${live}.users on users.id = user_id where state = 'suspended'`;

const relations = {
  FOLLOWERS: doesFollow('users.id', '$1'),
  FOLLOWING: `(${doesFollow('$1', 'users.id')} or ${hasRequested('$1', 'users.id')})`,
  REQUESTS: hasRequested('users.id', '$1'),
};
export type SuspendedRelation = keyof typeof relations;

/** Like `findUserId`, but also finds suspended accounts. Use it for protective actions such as blocking. */
export async function findActiveOrSuspended(handle: string, context: Context): Promise<UserId | undefined> {
  return (await findUserId(handle, context)) ?? (await findSuspendedByHandle(handle, context))?.id;
}

export async function findSuspendedByHandle(input: string, context: Context): Promise<SuspendedAccount | undefined> {
  const userId = await resolveUserId(input, context);
  return userId && findSuspended(context.services.database, userId);
}

export async function findSuspended(db: Queryable, id: UserId): Promise<SuspendedAccount | undefined> {
  return (await db.query<SuspendedAccount>({ text: `${suspended} and user_id = $1`, values: [id] }))[0];
}

/** Lists the suspended accounts that are missing from one of the viewer's lists, ordered by handle. */
export function listSuspended(
  db: Queryable,
  viewer: UserId,
  relation: SuspendedRelation,
  afterHandle: string,
  count: number,
): Promise<SuspendedAccount[]> {
  return db.query({
    text: `${suspended} and ${relations[relation]} and handle > $2 order by handle limit $3`,
    values: [viewer, afterHandle, count],
  });
}
