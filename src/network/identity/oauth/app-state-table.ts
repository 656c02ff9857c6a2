import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/**
 * State that only Mastodon apps use: the home timeline's read marker and dismissed notifications. Earlier versions also stored posting
 * defaults and filter titles here.
 */
export const appNotesTable: StateTableSql = {
  name: 'notes of apps',
  schema: 'starling',
  sql: `create table if not exists starling.app_notes (
    user_id uuid not null, kind text not null, name text not null, value jsonb not null, primary key (user_id, kind, name))`,
};

/** Finds the unrecorded rows without reading the markers. */
export const unrecordedAppNotesIndex: StateTableSql = {
  name: 'legacy notes of apps',
  schema: 'starling',
  sql: `create index if not exists app_notes_legacy on starling.app_notes (kind, user_id) where kind in ('posting', 'filter')`,
};
