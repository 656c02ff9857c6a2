import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../model/rows/user-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { KeptLoginMethods } from './login-methods.ts';

export interface Credentials {
  readonly userId: UserId;
  readonly passwordHash: string;
  /** Sessions created before this log position are revoked. */
  readonly sessionsValidFrom: string;
  readonly suspended: boolean;
}

/** Returns one result per id, in order, with null for unknown or inactive users. */
export async function findUsersById(db: Queryable, ids: readonly UserId[]): Promise<(UserRow | null)[]> {
  if (ids.length === 0) return [];
  const found = await db.query<UserColumns>({
    name: 'users-by-id',
    text: `select ${userColumns} from ${live}.users where id = any($1::uuid[]) and not ${isInactive('users.id')}`,
    values: [plainArray(ids)],
  });
  const byId = new Map(found.map((columns) => [columns.user_id, userRow(columns)]));
  return ids.map((id) => byId.get(id) ?? null);
}

export async function findUserByHandle(db: Queryable, handle: Handle): Promise<UserRow | null> {
  const [found] = await db.query<UserColumns>({
    name: 'user-by-handle',
    text: `select ${userColumns} from ${live}.users where handle = $1 and not ${isInactive('users.id')}`,
    values: [handle],
  });
  return found ? userRow(found) : null;
}

/** Includes suspended and deleted users. */
export async function findCurrentHandle(db: Queryable, id: UserId): Promise<Handle | undefined> {
  const text = `select handle from ${live}.users where id = $1`;
  return (await db.query<{ handle: Handle }>({ name: 'current handle', text, values: [id] }))[0]?.handle;
}

/** Returns null for unknown, deleted and remote users. Suspended users are included. */
export async function findCredentials(db: Queryable, userId: UserId): Promise<Credentials | null> {
  const [found] = await db.query<{ id: UserId; password_hash: string; sessions_from: string; suspended: boolean }>({
    name: 'credentials',
    text: `select id, password_hash, sessions_from, state is not null as suspended
      from ${live}.users left join ${live}.absences on user_id = id where id = $1 and host is null and coalesce(state, 'suspended') = 'suspended'`,
    values: [userId],
  });
  return found
    ? { userId: found.id, passwordHash: found.password_hash, sessionsValidFrom: found.sessions_from, suspended: found.suspended }
    : null;
}

/** Returns the user's current login methods that were added at or before this log position. */
export async function findLoginMethodsUpTo(db: Queryable, userId: UserId, place: string): Promise<KeptLoginMethods> {
  const old = (table: string) => `from ${live}.${table} where user_id = $1 and place <= $2`;
  const [found] = await db.query<KeptLoginMethods>({
    text: `select array(select key_id ${old('passkeys')} union all select code_hash ${old('recovery_codes')}) as kept,
      exists (select ${old('identities')}) as "keepsIdentity"`,
    values: [userId, place],
  });
  return found!;
}

export async function findRecoveryCode(db: Queryable, userId: UserId) {
  const [found] = await db.query<{ codeHash: string; madeAt: number }>({
    text: `select code_hash as "codeHash", made_at::float8 as "madeAt" from ${live}.recovery_codes where user_id = $1`,
    values: [userId],
  });
  return found;
}
