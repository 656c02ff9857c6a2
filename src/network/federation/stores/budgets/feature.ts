import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import type { Feature } from '../../../model/feature.ts';

const budgetsTable: StateTableSql = {
  name: 'federation budgets',
  schema: 'starling',
  sql: `
create table if not exists starling.federation_budgets (
  domain text collate "C" not null,
  kind text not null,
  used float8 not null,
  size float8 not null,
  -- A day after the first charge.
  expires_at timestamptz not null,
  primary key (domain, kind));`,
};

export const budgetsFeature: Feature = {
  state: {
    migrations: [budgetsTable],
    tables: [
      {
        name: 'starling.federation_budgets',
        description: 'use of the daily budgets of other servers',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        timers: { expires_at: { lifetimeMsMax: 24 * 3_600_000 } },
        onErasure: { skipBecause: 'it holds only domains and numbers' },
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};
