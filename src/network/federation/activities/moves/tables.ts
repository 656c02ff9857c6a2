import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import { readModelTable } from '../../../model/declarations/table.ts';

export const accountAliases = readModelTable({
  name: 'account_aliases',
  columns: { user_id: 'uuid not null', alias_id: 'uuid not null', place: 'bigint not null', handle: 'text not null', uri: 'text not null' },
  key: ['user_id', 'alias_id'],
  addedBy: { AliasAdded: ({ aliasId, handle, uri }, { user }) => ({ user_id: user, alias_id: aliasId, handle, uri }) },
  removedBy: { AliasRemoved: ({ aliasId }, { user }) => ({ user_id: user, alias_id: aliasId }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

export const recentMovesTable: StateTableSql = {
  name: 'federation moves',
  schema: 'starling',
  sql: `
create table if not exists starling.federation_moves (
  source_id uuid primary key,
  target_id uuid not null,
  expires_at timestamptz not null);`,
};
