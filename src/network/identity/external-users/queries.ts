import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';

export interface ExternalUser {
  readonly userId: UserId;
  readonly isSuspended: boolean;
  /** The log position from which the user's sessions are valid. */
  readonly sessionsValidFrom: string;
  /** The position of the read model. */
  readonly readAt: string;
}

/** If a reservation was ever lost and two accounts have the id, the first link in the log wins. */
export async function findExternalUser(db: Queryable, externalId: string): Promise<ExternalUser | undefined> {
  const [user] = await db.query<ExternalUser>({
    name: 'external user',
    text: `select users.id as "userId", ${isInactive('users.id')} as "isSuspended", users.sessions_from as "sessionsValidFrom",
        (select place from starling.checkpoints where projection = '${live}') as "readAt"
      from ${live}.external_users link join ${live}.users on users.id = link.user_id
      where link.external_id = $1 order by link.place limit 1`,
    values: [externalId],
  });
  return user;
}

/** Returns one entry for each user, which is null if the user has no external id or is deleted. */
export async function findExternalIds(db: Queryable, userIds: readonly UserId[]): Promise<(string | null)[]> {
  const rows = await db.query<{ user_id: UserId; external_id: string | null }>({
    name: 'external ids',
    text: `select user_id, external_id from ${live}.external_users where user_id = any($1::uuid[])`,
    values: [userIds],
  });
  const byUser = new Map(rows.map((row) => [row.user_id, row.external_id]));
  return userIds.map((id) => byUser.get(id) ?? null);
}

export async function isDeleted(db: Queryable, userId: UserId): Promise<boolean> {
  const rows = await db.query({ text: `select from ${live}.absences where user_id = $1 and state <> 'suspended'`, values: [userId] });
  return rows.length > 0;
}
