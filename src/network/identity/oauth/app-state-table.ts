import type { StateTableSql } from '../../../projections/migrate.ts';

/**
 * State that only Mastodon apps use, stored outside the event log: the home timeline's read marker, dismissed notifications, posting
 * defaults and filter titles.
 */
export const appNotesTable: StateTableSql = {
  name: 'notes of apps',
  schema: 'starling',
  sql: `create table if not exists starling.app_notes (
    user_id uuid not null, kind text not null, name text not null, value jsonb not null, primary key (user_id, kind, name))`,
};
