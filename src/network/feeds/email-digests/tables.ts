import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { readModelTable } from '../../model/declarations/table.ts';

export const digestSubscribers = readModelTable({
  name: 'digest_subscribers',
  columns: { user_id: 'uuid not null', place: 'bigint not null', includes_channels: 'boolean not null' },
  key: ['user_id'],
  indexes: { digest_subscribers_by_place: '(place)' },
  addedBy: {
    EmailDigestsChosen: ({ enabled, includesChannels = false }, { user }) =>
      enabled ? { user_id: user, includes_channels: includesChannels } : [],
  },
  removedBy: { EmailDigestsChosen: (_, { user }) => ({ user_id: user }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

export const digestMarksTable: StateTableSql = {
  name: 'marks of email digests',
  schema: 'starling',
  sql: 'create table if not exists starling.digest_marks (user_id uuid primary key, place bigint not null)',
};

export const digestTables: StateTableSql = {
  name: 'email digests',
  schema: 'starling',
  sql: `
create table if not exists starling.digests (
  id uuid primary key default gen_random_uuid(),
  user_id uuid not null,
  -- The range of the log that the email covers, and the time of its first commit.
  first_place bigint not null,
  last_place bigint not null,
  since bigint not null,
  attempts integer not null default 0,
  due_at timestamptz not null,
  expires_at timestamptz not null);
-- A range grows until the first attempt to send it. Later events start the user's next digest.
create unique index if not exists digests_growing on starling.digests (user_id) where attempts = 0;
create index if not exists digests_due on starling.digests (due_at);
create table if not exists starling.digest_checkpoints (log_id text primary key, place bigint not null);`,
};
