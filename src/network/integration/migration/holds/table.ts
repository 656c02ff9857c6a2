import { readModelTable } from '../../../model/declarations/table.ts';

export const migrationHolds = readModelTable({
  name: 'migration_holds',
  columns: { kind: 'text collate "C" not null', subject: 'text collate "C" not null', place: 'bigint not null' },
  key: ['kind', 'subject'],
  readsSystemStreams: true,
  addedBy: { MigrationHoldsChanged: ({ kind, subjects, isHeld }) => (isHeld ? subjects.map((subject) => ({ kind, subject })) : []) },
  removedBy: { MigrationHoldsChanged: ({ kind, subjects, isHeld }) => (isHeld ? [] : subjects.map((subject) => ({ kind, subject }))) },
  onAccountDeletion: { keepBecause: 'it has only hashes and ids, which must outlive a deletion' },
});
