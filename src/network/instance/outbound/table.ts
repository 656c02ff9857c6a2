import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** The NATS namespaces that `starling move` has left behind. It describes one database, so it is never copied. */
export const movedSpacesTable: StateTableSql = {
  name: 'namespaces that have moved',
  schema: 'starling',
  sql: 'create table if not exists starling.moved_spaces (space text primary key)',
};

export const moveTargetColumn: StateTableSql = {
  name: 'targets of moves',
  schema: 'starling',
  sql: 'alter table starling.moved_spaces add column if not exists target text',
};
