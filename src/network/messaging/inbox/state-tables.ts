import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** A cache, which `unread.ts` explains. */
export const unreadScansTable: StateTableSql = {
  name: 'unread scans',
  schema: 'starling',
  sql: `create table if not exists starling.unread_scans (
    user_id uuid not null,
    requests boolean not null,
    -- The table that was scanned. A rebuilt read model is scanned again, because it may have been repaired.
    source oid not null,
    -- The last row that was scanned.
    changed bigint not null,
    id uuid not null,
    unread uuid[] not null,
    primary key (user_id, requests))`,
};
