import { table } from '../../../projections/tables/table.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';

/** Whom only their followers see and hear of. */
export const limitations = table({
  name: 'limitations',
  columns: { user_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id'],
  addedBy: { AccountLimited: (_, { user }) => ({ user_id: user }) },
  removedBy: {
    AccountUnlimited: (_, { user }) => ({ user_id: user }),
    AccountDeleted: (_, { user }) => ({ user_id: user }),
  },
});

/** SQL of a boolean. */
export function isLimited(user: UserSql): string {
  return `exists (select from ${live}.limitations where limitations.user_id = ${user})`;
}
