import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import { isBy, keepRows, type RecoveryPoint, type RecoveryRule } from '../../../model/declarations/recovery.ts';
import type { StateTable } from '../../../model/declarations/state-table.ts';

export const ledgerTables: StateTableSql = {
  name: 'the ledger of migrations',
  schema: 'starling',
  sql: `
create table if not exists starling.migrated_users (
  -- A hash of the external id.
  key text collate "C" primary key,
  -- Null until the user has an account. Once that account is deleted, this never changes.
  user_id uuid,
  -- Whether the user's latest row was rejected. Null until a row has arrived.
  is_rejected boolean,
  -- The latest value of "locked" in the user's rows.
  is_private boolean);
create table if not exists starling.migrated_posts (
  key text collate "C" primary key,
  post_id uuid not null);`,
};

export const rowVersions: StateTableSql = {
  name: 'versions of migrated rows, and placeholders',
  schema: 'starling',
  // `RowEntry` and `RecordedPost` describe the columns.
  sql: `
create table if not exists starling.migrated_rows (
  key text collate "C" primary key,
  version bigint,
  is_deleted boolean not null,
  is_held boolean not null);
alter table starling.migrated_posts
  add column if not exists is_restricted boolean,
  add column if not exists is_placeholder boolean,
  add column if not exists is_narrowed boolean,
  add column if not exists channel_id uuid,
  add column if not exists parent_key text collate "C";
create index if not exists narrowed_posts on starling.migrated_posts (post_id) where is_narrowed;`,
};

export const entryTimes: StateTableSql = {
  name: 'times of the entries in the ledger of migrations',
  schema: 'starling',
  sql: `
alter table starling.migrated_rows add column if not exists recorded_at bigint;
-- When the entry became a placeholder.
alter table starling.migrated_posts add column if not exists deleted_at bigint;`,
};

export const statedAudiences: StateTableSql = {
  name: 'audiences that migrated rows have stated, and indexes of holds',
  schema: 'starling',
  sql: `
alter table starling.migrated_rows add column if not exists states_audience boolean;
create index if not exists held_rows on starling.migrated_rows (key) where is_held;
create index if not exists rejected_users on starling.migrated_users (key) where is_rejected;
create index if not exists private_users on starling.migrated_users (key) where is_private;`,
};

/** An entry is recorded before the commits of its row, so one from just before the point can belong to the omitted commits. */
const isKept = (recordedAt: unknown, { time, lastKept }: RecoveryPoint): boolean => time === Infinity || isBy(recordedAt, lastKept.time);

/** What later rows have said is forgotten, so that a bad migration can be undone. Only what withholds access stays. */
const rewindEntry: RecoveryRule = (row, point) => {
  const endedBy = point.endedRows.get(row['key'] as string);
  if (endedBy === 'user') return { ...row, is_held: true };
  return endedBy === 'migration' || isKept(row['recorded_at'], point) || { ...row, version: null, is_deleted: false };
};

const policies = {
  notInLogBecause: 'erasure removes external ids from the log',
  backup: 'all',
  onAccountDeletion: 'keep',
  expiry: 'never',
  onErasure: { skipBecause: 'it has only hashes and ids, which must outlive a deletion' },
} as const;

export const ledgerState: StateTable[] = [
  {
    name: 'starling.migrated_users',
    description: 'the record of which users were migrated',
    ...policies,
    // An entry says that an account was deleted only if the read model agrees.
    onRecovery: keepRows,
  },
  {
    name: 'starling.migrated_posts',
    description: 'the record of which posts were migrated',
    ...policies,
    onRecovery: (row, point) => isKept(row['deleted_at'], point),
  },
  {
    name: 'starling.migrated_rows',
    description: 'the time of the newest row that a migration has sent for each thing',
    ...policies,
    onRecovery: rewindEntry,
  },
];
