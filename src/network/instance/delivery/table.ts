import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** A destination has a row only while it is failing: its next success deletes the row. */
export const deliveryDestinationsTable: StateTableSql = {
  name: 'delivery destinations',
  schema: 'starling',
  sql: `
create table if not exists starling.delivery_destinations (
  queue text not null,
  destination text not null,
  failures integer not null default 1,
  failing_since timestamptz not null default now(),
  last_error text not null,
  paused_until timestamptz not null,
  -- The end of the lease of the one job that is testing whether the destination has recovered.
  probe_until timestamptz,
  expires_at timestamptz not null,
  primary key (queue, destination));`,
};
