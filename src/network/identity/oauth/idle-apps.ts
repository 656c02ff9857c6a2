import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';

// Anyone can register apps and request tokens without a user, so they must not pile up forever. But clients cache their credentials, and many cannot
// recover from losing them: Mastodon withdrew its own cleanup for that reason. So an app that a user has ever authorized is permanent, and the
// others are deleted only when more of them are idle than ordinary use leaves behind.

/** SQL that records a use of the matching rows. It writes at most once an hour, and never to a permanent app. */
export function recordUse(table: 'apps' | 'app_tokens', where: string): string {
  return `update starling.${table} set idle_since = now() where ${where} and idle_since < now() - interval '1 hour'`;
}

export async function deleteIdleApps(database: Queryable): Promise<void> {
  const surplus = `where idle_since < now() - $1::float8 * interval '1 ms' order by idle_since desc offset $2 limit $2`;
  const values = [limits.appIdleMs, limits.idleAppsMax];
  await database.query({
    text: `delete from starling.app_tokens where token_hash in (select token_hash from starling.app_tokens ${surplus})`,
    values,
  });
  // Version 0.2.0 authorized apps without making them permanent, and the migration may not have reached them yet.
  await database.query({
    text: `with surplus as (select id from starling.apps ${surplus}),
      authorized as (update starling.apps set idle_since = null
        where id in (select id from surplus) and id in (select app->>'id' from starling.sessions) returning id),
      unused as (select id from surplus except select id from authorized),
      tokens as (delete from starling.app_tokens where app_id in (select id from unused))
      delete from starling.apps where id in (select id from unused)`,
    values,
  });
}
