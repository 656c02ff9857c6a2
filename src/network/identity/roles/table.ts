import { readModelTable } from '../../model/declarations/table.ts';

export const moderators = readModelTable({
  name: 'moderators',
  columns: { user_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id'],
  addedBy: { RoleGiven: (_, { user }) => ({ user_id: user }) },
  removedBy: {
    RoleTaken: (_, { user }) => ({ user_id: user }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
