import { profileParts } from '../../identity/accounts/events.ts';
import { readModelTable } from '../../model/declarations/table.ts';

/** The log position of every profile change, so that a profile can be shown as it was when reported. It stores no text. */
export const profileChanges = readModelTable({
  name: 'profile_changes',
  columns: { user_id: 'uuid not null', field: 'text not null', place: 'bigint not null' },
  key: ['user_id', 'field', 'place'],
  addedBy: {
    ProfileChanged: (event, { user }) =>
      profileParts.filter((field) => event[field] !== undefined).map((field) => ({ user_id: user, field })),
  },
  appendedByReplay: true,
  onAccountDeletion: { keepBecause: 'a report may need the profile as it was' },
});
