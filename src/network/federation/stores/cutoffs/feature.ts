import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import type { Feature } from '../../../model/feature.ts';

const cutoffsTable: StateTableSql = {
  name: 'cutoffs of remote authors',
  schema: 'starling',
  sql: `
create table if not exists starling.federation_cutoffs (
  user_id uuid primary key,
  cutoffs jsonb not null,
  -- Milliseconds since the epoch, as is next_at.
  stated_at bigint not null,
  -- The position of the author's newest post at the last check, and when a cutoff will next cover one of the checked posts.
  checked_place bigint not null default 0,
  next_at bigint);`,
};

export const remoteCutoffsFeature: Feature = {
  state: {
    migrations: [cutoffsTable],
    tables: [
      {
        name: 'starling.federation_cutoffs',
        description: 'the dates before which remote authors restrict their posts',
        notInLogBecause: 'they are fetched again with the profile',
        backup: 'all',
        // The recovered log may have posts that were removed later.
        onRecovery: (row) => ({ ...row, checked_place: 0 }),
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        onErasure: { skipBecause: 'it stores only ids and times' },
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about local users' },
};
