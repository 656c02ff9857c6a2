import type { StateTableSql } from '../../../projections/migrate.ts';

/** What only apps know of: where home was left, dismissed notifications, defaults for posting, titles of filters. It is nothing that happened. */
export const appNotesTable: StateTableSql = {
  name: 'notes of apps',
  schema: 'starling',
  sql: `create table if not exists starling.app_notes (
    user_id uuid not null, kind text not null, name text not null, value jsonb not null, primary key (user_id, kind, name))`,
};
