import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';

export interface ExternalUser {
  readonly userId: UserId;
  readonly isSuspended: boolean;
  /** The log position from which the user's sessions are valid. */
  readonly sessionsValidFrom: string;
}

/** If a lease was ever lost and two accounts have the id, the first link in the log wins. */
export async function findExternalUser(db: Queryable, externalId: string): Promise<ExternalUser | undefined> {
  const [user] = await db.query<ExternalUser>({
    name: 'external user',
    text: `select users.id as "userId", ${isInactive('users.id')} as "isSuspended", users.sessions_from as "sessionsValidFrom"
      from ${live}.external_users link join ${live}.users on users.id = link.user_id
      where link.external_id = $1 order by link.place limit 1`,
    values: [externalId],
  });
  return user;
}

export interface Link {
  /** Null if the user has none, or is deleted. */
  readonly externalId: string | null;
  /** The position of the link's event, if there is one. */
  readonly place: string | null;
}

/** Returns one entry for each id, which is undefined if the read model does not have the user yet. */
export async function findLinks(db: Queryable, userIds: readonly UserId[]): Promise<(Link | undefined)[]> {
  const rows = await db.query<Link & { id: UserId }>({
    name: 'external ids',
    text: `select users.id, link.external_id as "externalId", link.place
      from ${live}.users left join ${live}.external_users link on link.user_id = users.id where users.id = any($1::uuid[])`,
    values: [userIds],
  });
  const byId = new Map(rows.map((row) => [row.id, row]));
  return userIds.map((id) => byId.get(id));
}

export async function isDeleted(db: Queryable, userId: UserId): Promise<boolean> {
  const rows = await db.query({ text: `select from ${live}.absences where user_id = $1 and state <> 'suspended'`, values: [userId] });
  return rows.length > 0;
}
