import { readModelTable } from '../../model/declarations/table.ts';

/** A deleted account keeps its row without the id, so that the event feed can still find the link in the log. */
export const externalUsers = readModelTable({
  name: 'external_users',
  columns: { user_id: 'uuid not null', place: 'bigint not null', external_id: 'text collate "C"' },
  key: ['user_id'],
  indexes: { external_users_by_id: '(external_id)' },
  addedBy: { ExternalIdLinked: ({ externalId }, { user }) => ({ user_id: user, external_id: externalId }) },
  changedBy: { AccountDeleted: (_, { user }) => ({ user_id: user, external_id: null }) },
  onAccountDeletion: 'by-feature',
});
