import type { StateTableSql } from '../../../projections/migrate-schema.ts';

export const rateLimitUpgradeTable: StateTableSql = {
  name: 'rate limits after an upgrade',
  schema: 'starling',
  sql: `
    -- exempt_before is in milliseconds since the epoch, and null if the upgrade exempts nobody.
    create table if not exists starling.rate_limit_upgrade (single boolean primary key default true check (single), exempt_before bigint);
    -- The read models of the first release with rate limits are dropped later in this start.
    insert into starling.rate_limit_upgrade select true, null where to_regnamespace('network4') is not null on conflict do nothing`,
};

/** `in_log` is true if a new database would get the same `exempt_before` from the log. */
export const exemptionInLogColumn: StateTableSql = {
  name: 'rate limit exemption in the log',
  schema: 'starling',
  sql: 'alter table starling.rate_limit_upgrade add column if not exists in_log boolean not null default false',
};
