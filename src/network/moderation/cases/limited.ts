import { readModelTable } from '../../model/table.ts';

/** Whom only their followers see and hear of. */
export const limitations = readModelTable({
  name: 'limitations',
  columns: { user_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id'],
  addedBy: { AccountLimited: (_, { user }) => ({ user_id: user }) },
  removedBy: {
    AccountUnlimited: (_, { user }) => ({ user_id: user }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
