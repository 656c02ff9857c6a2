import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import { keepRows } from '../../../model/declarations/recovery.ts';
import type { Feature } from '../../../model/feature.ts';

const keptBlocksTable: StateTableSql = {
  name: 'blocks of deleted remote accounts',
  schema: 'starling',
  sql: `
create table if not exists starling.federation_kept_blocks (
  account_id uuid not null,
  member_id uuid not null,
  is_mute boolean not null,
  -- The end of a temporary mute, in milliseconds since the epoch.
  until bigint,
  -- The account as which the deleted one has returned.
  successor_id uuid,
  primary key (account_id, member_id, is_mute));
create index if not exists federation_kept_blocks_by_member on starling.federation_kept_blocks (member_id);`,
};

export const remoteReturnsFeature: Feature = {
  state: {
    migrations: [keptBlocksTable],
    tables: [
      {
        name: 'starling.federation_kept_blocks',
        description: 'blocks and mutes of deleted remote accounts',
        notInLogBecause: 'they are copies, which matter only if the account returns',
        backup: 'all',
        onRecovery: keepRows,
        onAccountDeletion: { deleteBy: 'member_id' },
        expiry: { epochMs: 'until' },
        onErasure: { skipBecause: 'it stores only ids and times' },
      },
    ],
  },
  export: { noneBecause: 'they concern accounts that no longer exist' },
};
