import { readModelTable } from '../../model/table.ts';

/** Whom nobody sees: users who are suspended, or whose account is deleted. */
export const inactiveAccounts = readModelTable({
  name: 'absences',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
    // `suspended`, or of a deleted account: `leaving` while its rows are being removed, and `gone` for ever.
    state: 'text collate "C" not null',
  },
  key: ['user_id'],
  indexes: { absences_leaving: "(place) where state = 'leaving'" },
  addedBy: {
    AccountSuspended: (_, { user }) => ({ user_id: user, state: 'suspended' }),
    AccountDeleted: (_, { user }) => ({ user_id: user, state: 'leaving' }),
  },
  removedBy: {
    AccountRestored: (_, { user }) => ({ user_id: user }),
    // Of one that was suspended before.
    AccountDeleted: (_, { user }) => ({ user_id: user }),
  },
  onAccountDeletion: 'by-feature',
});

/** SQL for the `unless` of a table: was the account deleted before the row came? `user`: SQL of its id, with its table. */
export function wasDeleted(user: `${string}.${string}`): string {
  return `exists (select from schema.absences where absences.user_id = ${user} and state <> 'suspended' and absences.place < new.place)`;
}
