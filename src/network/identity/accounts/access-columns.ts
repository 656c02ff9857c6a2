import type { StateTableSql } from '../../../projections/migrate.ts';

/** These columns are null in rows from earlier releases and their backups. Such rows stay valid. */
export const accessColumns: StateTableSql = {
  name: 'origins of links, invitations, addresses and applications',
  schema: 'starling',
  sql: `
    alter table starling.invitations
      add column if not exists issuer_id uuid,
      add column if not exists issuer_role text,
      add column if not exists issuer_term integer;
    alter table starling.links
      add column if not exists issuer_id uuid,
      add column if not exists issuer_role text,
      add column if not exists issuer_term integer,
      -- True if the link must stop working when --operators names its user.
      add column if not exists ends_on_promotion boolean;
    -- A hash of the applicant's network, until the application is decided.
    alter table starling.applications add column if not exists network text;
    create index if not exists applications_by_network on starling.applications (network);
    alter table starling.addresses add column if not exists trusted_since timestamptz`,
};
