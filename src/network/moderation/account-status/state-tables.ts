import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** Also creates `case_looks` of the cases feature, because a released migration cannot be split. */
export const moderationStateTables: StateTableSql = {
  name: 'moderation',
  schema: 'starling',
  sql: `
    create table if not exists starling.standing_marks (user_id uuid primary key, place bigint not null);
    create table if not exists starling.passes (user_id uuid primary key, hash text not null unique, place bigint not null, until timestamptz not null);
    create table if not exists starling.case_looks (user_id uuid primary key, about uuid not null, until timestamptz not null)`,
};
