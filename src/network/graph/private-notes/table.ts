import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { readModelTable } from '../../model/declarations/table.ts';

/** The note that `user_id` keeps about `other_id`. */
export const privateNotes = readModelTable({
  name: 'private_notes',
  columns: { user_id: 'uuid not null', other_id: 'uuid not null', place: 'bigint not null', text: 'text not null' },
  key: ['user_id', 'other_id'],
  indexes: { private_notes_by_other: '(other_id)' },
  addedBy: { PrivateNoteSaved: ({ otherId, text }, { user }) => ({ user_id: user, other_id: otherId, text }) },
  unless: wasDeleted('new.other_id'),
  removedBy: {
    PrivateNoteSaved: ({ otherId }, { user }) => ({ user_id: user, other_id: otherId }),
    PrivateNoteCleared: ({ otherId }, { user }) => ({ user_id: user, other_id: otherId }),
  },
  onAccountDeletion: { deleteBy: ['user_id', 'other_id'] },
});
