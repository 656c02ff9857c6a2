import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** Times are in epoch milliseconds. A row is valid until `expires_at`. For invitations, see `invitations/outbox.ts`. */
export const registrationTables: StateTableSql = {
  name: 'invitations and applications',
  schema: 'starling',
  sql: `
    create table if not exists starling.invitations (
      code text primary key,
      note text not null,
      uses_max integer not null,
      -- User ids rather than a count, so that a retry does not consume another use.
      used_by uuid[] not null default '{}',
      created_at bigint not null,
      expires_at bigint not null
    );
    create table if not exists starling.applications (
      handle text primary key,
      id text not null unique,
      name text not null,
      reason text not null,
      -- The email address and language, if given.
      mailbox jsonb,
      -- The RegisterUser command to send on approval.
      command jsonb not null,
      -- waiting, refused, or approved while the account is being created.
      state text not null,
      -- When this handle was last refused.
      refused_at bigint,
      created_at bigint not null,
      expires_at bigint not null
    )`,
};

/** Rows from earlier releases and their backups have null here, and stay valid. */
export const originColumns: StateTableSql = {
  name: 'origins of invitations and applications',
  schema: 'starling',
  sql: `
    alter table starling.invitations
      add column if not exists issuer_id uuid,
      add column if not exists issuer_role text,
      add column if not exists issuer_term integer;
    -- A hash of the applicant's network, until the application is decided.
    alter table starling.applications add column if not exists network text;
    create index if not exists applications_by_network on starling.applications (network)`,
};

export const applicationOrder: StateTableSql = {
  name: 'order of applications',
  schema: 'starling',
  sql: `create index if not exists applications_by_age on starling.applications (created_at, id) where state <> 'refused'`,
};

export const invitationChannels: StateTableSql = {
  name: 'channels of invitations',
  schema: 'starling',
  sql: 'alter table starling.invitations add column if not exists channel_ids text[]',
};
