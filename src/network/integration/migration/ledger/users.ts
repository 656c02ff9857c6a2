import type { UserId } from '../../../../events/ids.ts';
import { isDeleted } from '../../../visibility/accounts-sql.ts';
import { keyOf, type LedgerServices } from './keys.ts';

// All maps here are by external id.

export interface UserEntry {
  readonly hasAccount: boolean;
  /** An account that had this id was deleted. The user may have signed up again. */
  readonly wasDeleted: boolean;
  /** Whether the user's latest row was rejected. Null if no row has arrived. */
  readonly isRejected: boolean | null;
  readonly isPrivate: boolean | null;
}

/** An undefined value keeps the recorded one. */
export interface UserFacts {
  readonly userId: UserId | undefined;
  readonly isRejected: boolean | undefined;
  readonly isPrivate: boolean | undefined;
}

export async function findUserEntries(services: LedgerServices, externalIds: readonly string[]): Promise<Map<string, UserEntry>> {
  if (externalIds.length === 0) return new Map();
  const ids = [...new Set(externalIds)];
  const rows = await services.database.query<UserEntry & { id: string }>({
    text: `select wanted.id, entry.user_id is not null as "hasAccount",
        ${isDeleted('entry.user_id')} as "wasDeleted", is_rejected as "isRejected", is_private as "isPrivate"
      from unnest($1::text[], $2::text[]) as wanted (id, key) join starling.migrated_users entry using (key)`,
    values: [ids, ids.map((id) => keyOf(services, 'user', id))],
  });
  return new Map(rows.map(({ id, ...entry }) => [id, entry]));
}

export async function recordUsers(services: LedgerServices, users: ReadonlyMap<string, UserFacts>): Promise<void> {
  if (users.size === 0) return;
  const column = (name: keyof UserFacts) => [...users.values()].map((facts) => facts[name]?.toString() ?? '');
  const next = `(case when ${isDeleted('entry.user_id')} then entry.user_id else coalesce(excluded.user_id, entry.user_id) end,
    coalesce(excluded.is_rejected, entry.is_rejected), coalesce(excluded.is_private, entry.is_private))`;
  // The order keeps concurrent requests from deadlocking.
  await services.database.query({
    text: `insert into starling.migrated_users as entry
      select key, nullif(id, '')::uuid, nullif(rejected, '')::boolean, nullif(private, '')::boolean
      from unnest($1::text[], $2::text[], $3::text[], $4::text[]) as given (key, id, rejected, private) order by key
      on conflict (key) do update set (user_id, is_rejected, is_private) = ${next}
      where (entry.user_id, entry.is_rejected, entry.is_private) is distinct from ${next}`,
    values: [[...users.keys()].map((id) => keyOf(services, 'user', id)), column('userId'), column('isRejected'), column('isPrivate')],
  });
}
