import type { UserId } from '../../../../events/ids.ts';
import { isDeleted } from '../../../visibility/accounts-sql.ts';
import { keyOf, type LedgerServices } from './keys.ts';
import { isHeld } from '../holds/store.ts';

// All maps here are by external id.

export interface UserEntry {
  readonly hasAccount: boolean;
  /** An account that had this id was deleted. The user may have signed up again. */
  readonly wasDeleted: boolean;
  /** The user's latest row was rejected. */
  readonly isRejected: boolean;
  /** The latest value of `locked` in the user's rows. */
  readonly isPrivate: boolean;
}

/** Returns an entry for every user. */
export async function findUserEntries(services: LedgerServices, externalIds: readonly string[]): Promise<Map<string, UserEntry>> {
  if (externalIds.length === 0) return new Map();
  const ids = [...new Set(externalIds)];
  const rows = await services.database.query<UserEntry & { id: string }>({
    text: `select wanted.id, entry.user_id is not null as "hasAccount", ${isDeleted('entry.user_id')} as "wasDeleted",
        ${isHeld('user', 'wanted.key')} as "isRejected", ${isHeld('private', 'wanted.key')} as "isPrivate"
      from unnest($1::text[], $2::text[]) as wanted (id, key) left join starling.migrated_users entry using (key)`,
    values: [ids, ids.map((id) => keyOf(services, 'user', id))],
  });
  return new Map(rows.map(({ id, ...entry }) => [id, entry]));
}

export async function recordUsers(services: LedgerServices, users: ReadonlyMap<string, UserId>): Promise<void> {
  if (users.size === 0) return;
  // The order keeps concurrent requests from deadlocking.
  await services.database.query({
    text: `insert into starling.migrated_users as entry (key, user_id) select * from unnest($1::text[], $2::uuid[]) order by 1
      on conflict (key) do update set user_id = excluded.user_id
      where entry.user_id is distinct from excluded.user_id and not ${isDeleted('entry.user_id')}`,
    values: [[...users.keys()].map((id) => keyOf(services, 'user', id)), [...users.values()]],
  });
}

/** Whether the row is older than an account that replaces a deleted one. */
export function isOfFormerAccount(
  row: { readonly updatedAt?: number | undefined },
  user: { readonly createdAt: number },
  entry: UserEntry | undefined,
): boolean {
  return entry?.wasDeleted === true && (row.updatedAt ?? 0) < user.createdAt;
}
