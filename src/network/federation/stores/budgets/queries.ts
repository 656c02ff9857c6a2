import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { sharedLookup } from '../../server/shared-lookup.ts';

/** Their units are bytes, reports and seconds. */
export type BudgetKind = 'CONTENT' | 'REPORTS' | 'MEDIA';

export interface ServerBudget {
  readonly domain: string;
  readonly kind: BudgetKind;
  readonly used: number;
  readonly size: number;
  readonly usedUp: boolean;
  /** Milliseconds since the epoch. */
  readonly resetsAt: number;
}

const budgets = 'starling.federation_budgets';

/** Returns the new total, or undefined without a change if it had reached `max` before. */
export async function addUse(
  db: Queryable,
  domain: string,
  kind: BudgetKind,
  amount: number,
  size: number,
  max: number,
): Promise<number | undefined> {
  const [row] = await db.query<{ used: number }>({
    name: 'use-budget',
    text: `insert into ${budgets} as old values ($1, $2, $3, $4, now() + interval '24 hours')
      on conflict (domain, kind) do update set size = excluded.size,
        used = excluded.used + case when old.expires_at > now() then old.used else 0 end,
        expires_at = case when old.expires_at > now() then old.expires_at else excluded.expires_at end
      where old.used < $5 or old.expires_at <= now() returning used`,
    values: [domain, kind, amount, size, max],
  });
  return row?.used;
}

export async function findWaitMs(db: Queryable, domain: string, kind: BudgetKind): Promise<number> {
  const text = `select extract(epoch from expires_at - now())::float8 * 1000 as ms from ${budgets} where (domain, kind) = ($1, $2)`;
  return (await db.query<{ ms: number }>({ name: 'budget-wait', text, values: [domain, kind] }))[0]?.ms ?? 0;
}

/** The fullest first. */
export function findBudgets(db: Queryable): Promise<readonly ServerBudget[]> {
  return db.query({
    text: `select domain, kind, used, size, used >= size as "usedUp", round(extract(epoch from expires_at) * 1000)::float8 as "resetsAt"
      from ${budgets} where expires_at > now() order by used / size desc, domain, kind limit ${limits.pageSizeMax}`,
  });
}

const followersIn = (table: string): string => `select from ${live}.${table} where followee = asked.account::uuid`;
const findFollower = sharedLookup('is-followed', ['account'], `${followersIn('follows')} union all ${followersIn('follow_requests')}`);

/** Only local users can follow a remote account here. A pending request counts. */
export async function hasFollower(db: Queryable, account: UserId): Promise<boolean> {
  return (await findFollower(db, { account })) !== undefined;
}
