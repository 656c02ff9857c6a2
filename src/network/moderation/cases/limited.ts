import { table } from '../../../projections/tables/table.ts';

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
