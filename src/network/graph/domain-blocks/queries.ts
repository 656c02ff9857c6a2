import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';

// A server's accounts can have addresses at another domain. Whichever of the two a member blocks, nothing private goes to that server.

/** SQL condition: the member blocks the server `host`, or the domain of one of its accounts. `host` is an SQL expression. */
export const blocksHost = (member: UserSql, host: string): string => `exists (select from ${live}.domain_blocks blocked
  where blocked.user_id = ${member} and (blocked.domain = ${host} or exists (select from ${live}.users named
    join ${live}.remote_actors hosted on hosted.user_id = named.id where named.host = blocked.domain and hosted.server = ${host})))`;

/** SQL condition: the member blocks the account's domain or its server, so neither may follow the other. */
export const excludesAccount = (member: UserSql, account: UserSql): string => `exists (select from ${live}.users named
  join ${live}.remote_actors hosted on hosted.user_id = named.id join ${live}.domain_blocks blocked on blocked.domain in (named.host, hosted.server)
  where named.id = ${account} and blocked.user_id = ${member})`;

export async function isExcluded(db: Queryable, member: UserId, account: UserId): Promise<boolean> {
  const text = `select where ${excludesAccount('$1::uuid', '$2::uuid')}`;
  return (await db.query({ name: 'is-excluded-by-domain', text, values: [member, account] })).length > 0;
}

/** Most recently blocked first. */
export async function findBlockedDomains(db: Queryable, user: UserId): Promise<string[]> {
  const text = `select domain from ${live}.domain_blocks where user_id = $1 order by place desc`;
  return (await db.query<{ domain: string }>({ name: 'blocked-domains', text, values: [user] })).map(({ domain }) => domain);
}
