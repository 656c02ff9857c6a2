import { readModelTable } from '../../model/table.ts';

/** Where the log has each name, bio and profile picture, so that a profile can be shown as it was reported. It holds no text. */
export const profileChanges = readModelTable({
  name: 'profile_changes',
  columns: { user_id: 'uuid not null', field: 'text not null', place: 'bigint not null' },
  key: ['user_id', 'field', 'place'],
  addedBy: {
    ProfileChanged: (event, { user }) =>
      (['name', 'bio', 'avatar', 'header'] as const)
        .filter((field) => event[field] !== undefined)
        .map((field) => ({ user_id: user, field })),
  },
  appendedByReplay: true,
  onAccountDeletion: { keepBecause: 'a report may need the profile as it was' },
});
