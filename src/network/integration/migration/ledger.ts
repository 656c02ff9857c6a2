import { hash } from 'node:crypto';
import type { UserId } from '../../../events/ids.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import type { LegacyRowServices } from './send.ts';

// The ledger is what one request tells later ones about an external id, and which the read model cannot: that it belongs to something
// deleted, or that its row was rejected. All maps and sets here are by external id.

export interface UserEntry {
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

export async function findUserEntries(services: LegacyRowServices, externalIds: readonly string[]): Promise<Map<string, UserEntry>> {
  if (externalIds.length === 0) return new Map();
  const ids = [...new Set(externalIds)];
  const rows = await services.database.query<UserEntry & { id: string }>({
    text: `select wanted.id, ${isDeleted('entry.user_id')} as "wasDeleted", is_rejected as "isRejected", is_private as "isPrivate"
      from unnest($1::text[], $2::text[]) as wanted (id, key) join starling.migrated_users entry using (key)`,
    values: [ids, keysOf(services, 'user', ids)],
  });
  return new Map(rows.map(({ id, ...entry }) => [id, entry]));
}

export async function recordUsers(services: LegacyRowServices, users: ReadonlyMap<string, UserFacts>): Promise<void> {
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
    values: [keysOf(services, 'user', [...users.keys()]), column('userId'), column('isRejected'), column('isPrivate')],
  });
}

export async function findDeletedPosts(services: LegacyRowServices, externalIds: readonly string[]): Promise<Set<string>> {
  if (externalIds.length === 0) return new Set();
  const rows = await services.database.query<{ id: string }>({
    text: `select wanted.id from unnest($1::text[], $2::text[]) as wanted (id, key) join starling.migrated_posts recorded using (key)
      where (select ended is not null or ${isDeleted('entries.owner_id')} from ${live}.entries
        where entries.post_id = recorded.post_id and not reposted limit 1)`,
    values: [externalIds, keysOf(services, 'post', externalIds)],
  });
  return new Set(rows.map(({ id }) => id));
}

/** Call this before the posts are written. An entry has no effect unless its post is written and then deleted. */
export async function recordPosts(services: LegacyRowServices, posts: ReadonlyMap<string, PostId>): Promise<void> {
  if (posts.size === 0) return;
  await services.database.query({
    text: `insert into starling.migrated_posts as entry select * from unnest($1::text[], $2::uuid[]) order by 1
      on conflict (key) do update set post_id = excluded.post_id where entry.post_id <> excluded.post_id`,
    values: [keysOf(services, 'post', [...posts.keys()]), [...posts.values()]],
  });
}

/** Entries outlive an erasure, so they must not reveal the id. These hashes are stored, and must never change. */
function keysOf({ siteKey, namespace }: LegacyRowServices, type: 'user' | 'post', externalIds: readonly string[]): string[] {
  const purpose = `ledger of migrated ${type}s`;
  return externalIds.map((id) => (siteKey?.digest(purpose, id) ?? hash('sha256', `${purpose} ${namespace} ${id}`)).slice(0, 32));
}
