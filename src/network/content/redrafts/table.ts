import type { StateTableSql } from '../../../projections/migrate-schema.ts';

export const redraftsTable: StateTableSql = {
  name: 'redrafts',
  schema: 'starling',
  sql: `
create table if not exists starling.redrafts (
  user_id uuid not null,
  -- A post, a scheduled post or a direct message.
  original_id uuid not null,
  channel_id uuid,
  -- The visibility that the app was told, and will send again.
  visibility text not null,
  expires_at timestamptz not null,
  primary key (user_id, original_id))`,
};

export const redraftComparisons: StateTableSql = {
  name: 'comparisons of redrafts',
  schema: 'starling',
  sql: 'alter table starling.redrafts add column if not exists place bigint, add column if not exists audience text[]',
};
