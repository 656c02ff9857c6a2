import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { live } from '../../model/sql/live-schema.ts';

/** The operators' latest choice for an account. It overrides the exemption from an upgrade. */
export const rateLimitExemptions = readModelTable({
  name: 'rate_limit_exemptions',
  columns: { user_id: 'uuid not null', place: 'bigint not null', exempt: 'boolean not null' },
  key: ['user_id'],
  addedBy: { RateLimitExemptionSet: ({ exempt }, { user }) => ({ user_id: user, exempt }) },
  removedBy: { RateLimitExemptionSet: (_, { user }) => ({ user_id: user }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

export interface Exemptions {
  /** The accounts that an operator has exempted. */
  readonly accounts: readonly Handle[];
  /** RFC 3339. Accounts created before this time are exempt because of an upgrade. */
  readonly createdBefore: string | null;
}

export async function isExempt(db: Queryable, user: UserId): Promise<boolean> {
  const [found] = await db.query<{ exempt: boolean | null }>({
    name: 'rate-limit-exemption',
    text: `select coalesce((select exempt from ${live}.rate_limit_exemptions where user_id = $1),
      (select created_at < exempt_before from ${live}.users, starling.rate_limit_upgrade where id = $1)) as exempt`,
    values: [user],
  });
  return found?.exempt ?? false;
}

export async function readExemptions(db: Queryable): Promise<Exemptions> {
  const [found] = await db.query<{ accounts: Handle[]; before: number | null }>({
    text: `select array(select handle from ${live}.rate_limit_exemptions join ${live}.users on id = user_id where exempt order by handle) as accounts,
      (select exempt_before::float8 from starling.rate_limit_upgrade) as before`,
  });
  const { accounts, before } = found!;
  return { accounts, createdBefore: before === null ? null : new Date(before).toISOString() };
}
