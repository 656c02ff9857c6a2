import { readModelTable } from '../../model/declarations/table.ts';

/** Suspended and deleted accounts, which are hidden from other users. */
export const inactiveAccounts = readModelTable({
  name: 'absences',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
    // `suspended`, `leaving` (deleted, and its rows are being removed) or `gone` (deletion is complete).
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
    // Replaces the row if the account was suspended.
    AccountDeleted: (_, { user }) => ({ user_id: user }),
  },
  onAccountDeletion: 'by-feature',
});

/** SQL condition for a table's `unless`: the account was deleted before the new row's position. `user` is a table-qualified id column. */
export function wasDeleted(user: `${string}.${string}`): string {
  return `exists (select from schema.absences where absences.user_id = ${user} and state <> 'suspended' and absences.place < new.place)`;
}
