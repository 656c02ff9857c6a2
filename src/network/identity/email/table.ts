import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { matchEventUser } from '../accounts/table.ts';

/**
 * Confirmed email addresses. They need not be unique, so no error can reveal that one is in use. A removed address is empty, because its
 * revision must outrank stale rows of the outbox.
 */
export const emailAddresses = readModelTable({
  name: 'email_addresses',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
    revision: 'integer not null',
    address: 'text not null',
    language: 'text not null',
    trusted_since: 'bigint',
  },
  key: ['user_id'],
  indexes: { email_addresses_by_text: '(lower(address))' },
  addedBy: {
    EmailAddressSet: ({ revision, address, language, trustedSince }, { user }) => ({
      user_id: user,
      revision,
      address,
      language,
      trusted_since: trustedSince,
    }),
    EmailAddressRemoved: ({ revision }, { user }) => ({ user_id: user, revision, address: '', language: '', trusted_since: null }),
  },
  removedBy: { EmailAddressSet: matchEventUser, EmailAddressRemoved: matchEventUser },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Changes that are not in the log yet. See `outbox.ts`. */
export const addressesTable: StateTableSql = {
  name: 'e-mail addresses',
  schema: 'starling',
  sql: `
create table if not exists starling.addresses (
  user_id uuid primary key,
  address text not null,
  language text not null,
  refused boolean not null default false);
create index if not exists addresses_by_text on starling.addresses (lower(address));`,
};

/** Rows from earlier releases and their backups have null here, and stay valid. */
export const addressTrustColumn: StateTableSql = {
  name: 'trust in email addresses',
  schema: 'starling',
  sql: `
    alter table starling.addresses add column if not exists trusted_since timestamptz`,
};

export const addressOutbox: StateTableSql = {
  name: 'outbox of email addresses',
  schema: 'starling',
  sql: `
    alter table starling.addresses add column if not exists revision integer;
    -- The users whose recorded address the mail server has rejected.
    create table if not exists starling.refused_addresses (user_id uuid primary key)`,
};
