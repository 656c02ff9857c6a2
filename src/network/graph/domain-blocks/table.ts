import { readModelTable } from '../../model/declarations/table.ts';

export const domainBlocks = readModelTable({
  name: 'domain_blocks',
  columns: { user_id: 'uuid not null', domain: 'text collate "C" not null', place: 'bigint not null' },
  key: ['user_id', 'domain'],
  addedBy: { DomainBlocked: ({ domain }, { user }) => ({ user_id: user, domain }) },
  removedBy: { DomainUnblocked: ({ domain }, { user }) => ({ user_id: user, domain }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
