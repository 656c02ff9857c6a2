import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';

/** Times are in milliseconds since the epoch. */
export interface DomainPurge {
  readonly domain: string;
  readonly accounts: number;
  readonly purgedAccounts: number;
  readonly startedAt: number;
  readonly finishedAt: number | null;
}

export interface ClaimedPurge {
  readonly domain: string;
  /** Tells this purge from a later one of the same domain. */
  readonly startedAt: string;
  readonly lastAccount: UserId | null;
}

const purges = 'starling.federation_purges';
const leaseEnd = `now() + interval '1 minute'`;
const isClaimed = 'domain = $1 and started_at = $2';

/** A repeated purge starts from the beginning. */
export async function startPurge(db: Queryable, domain: string, accounts: number, now: number): Promise<void> {
  const text = `insert into ${purges} (domain, started_at, accounts) values ($1, $2, $3) on conflict (domain) do update
    set (started_at, accounts, finished_at, purged_accounts, last_account, leased_until, expires_at) = ($2, $3, null, 0, null, null, null)`;
  await db.query({ text, values: [domain, now, accounts] });
}

export async function claimPurge(db: Queryable): Promise<ClaimedPurge | undefined> {
  const text = `update ${purges} set leased_until = ${leaseEnd} where domain = (select domain from ${purges}
      where finished_at is null and coalesce(leased_until <= now(), true) order by started_at limit 1 for update skip locked)
    returning domain, started_at as "startedAt", last_account as "lastAccount"`;
  return (await db.query<ClaimedPurge>({ name: 'claim-purge', text }))[0];
}

/** Records that these accounts are done, and renews the lease. */
export async function advancePurge(db: Queryable, { domain, startedAt }: ClaimedPurge, done: readonly UserId[]): Promise<void> {
  const text = `update ${purges} set leased_until = ${leaseEnd}, last_account = coalesce($3, last_account),
    purged_accounts = least(accounts, purged_accounts + $4) where ${isClaimed}`;
  await db.query({ text, values: [domain, startedAt, done.at(-1) ?? null, done.length] });
}

export async function finishPurge(db: Queryable, { domain, startedAt }: ClaimedPurge, now: number): Promise<void> {
  const text = `update ${purges} set finished_at = $3, purged_accounts = accounts, leased_until = null,
    expires_at = now() + interval '${limits.purgeShownMs} ms' where ${isClaimed}`;
  await db.query({ text, values: [domain, startedAt, now] });
}

/** The latest first. */
export function findPurges(db: Queryable): Promise<readonly DomainPurge[]> {
  return db.query({
    text: `select domain, accounts, purged_accounts as "purgedAccounts", started_at::float8 as "startedAt", finished_at::float8 as "finishedAt"
      from ${purges} order by started_at desc limit ${limits.pageSizeMax}`,
  });
}
