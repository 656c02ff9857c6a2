import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { readModelTable } from '../../model/declarations/table.ts';

// The log defines the trackers. What they have collected is in state tables, where each tracker has a row with its counters and a copy of
// its definition (see `progress.ts`).

export const trackerDefinitions = readModelTable({
  name: 'tracker_definitions',
  columns: {
    user_id: 'uuid not null',
    id: 'uuid not null',
    place: 'bigint not null',
    // As JSON.
    track: 'text not null',
    source: 'text not null',
    endpoint: 'text',
    // Milliseconds since the epoch.
    launched_at: 'bigint not null',
    stopped_at: 'bigint',
  },
  key: ['user_id', 'id'],
  addedBy: {
    TrackerLaunched: ({ trackerId, track, source, endpoint, launchedAt }, { user }) => ({
      user_id: user,
      id: trackerId,
      track: JSON.stringify(track),
      source,
      endpoint,
      launched_at: launchedAt,
      stopped_at: null,
    }),
  },
  changedBy: { TrackerStopped: ({ trackerId, stoppedAt }, { user }) => ({ user_id: user, id: trackerId, stopped_at: stoppedAt }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

const create = `
create schema if not exists trackers;
-- One row for each tracked source. Its cursor is updated in the same transaction as its messages.
create table if not exists trackers.sources (
  type text not null,
  name text not null,
  cursor text,
  seen bigint not null default 0,
  dropped bigint not null default 0,
  -- Incremented when a tracker starts or stops.
  version bigint not null default 0,
  -- The node that holds the lease on this source, and the lease's expiry.
  reader text,
  reader_until timestamptz,
  primary key (type, name));
create table if not exists trackers.trackers (
  number bigint generated always as identity primary key,
  id uuid not null unique,
  owner uuid not null,
  command_id text not null,
  track text[] not null,
  type text not null,
  name text not null,
  launched_at timestamptz not null default now(),
  stopped_at timestamptz,
  amount bigint not null default 0,
  -- The source's counters when the tracker started and stopped.
  seen_from bigint not null,
  dropped_from bigint not null,
  seen_to bigint,
  dropped_to bigint,
  unique (owner, command_id));
create index if not exists trackers_of_source on trackers.trackers (type, name) where stopped_at is null;
create index if not exists trackers_of_owner on trackers.trackers (owner, number);
create table if not exists trackers.messages (
  number bigint generated always as identity primary key,
  tracker uuid not null,
  message_id text not null,
  author_id text not null,
  author_name text not null,
  -- Empty for local posts, whose text comes from the read model.
  text text not null,
  post_id uuid,
  created_at timestamptz not null,
  kept_at timestamptz not null default now(),
  unique (tracker, message_id));
create index if not exists messages_of_tracker on trackers.messages (tracker, number);
create index if not exists messages_by_id on trackers.messages (message_id);
create index if not exists messages_by_age on trackers.messages (kept_at) where post_id is null;
-- A hash index, because author ids can exceed the size limit of a B-tree entry.
create index if not exists messages_by_author on trackers.messages using hash (author_id);`;

export const trackerTables: StateTableSql = { name: 'trackers', schema: 'trackers', sql: create };

/** Rows from earlier versions get the default, which marks them as unrecorded rows. */
export const inLogColumn: StateTableSql = {
  name: 'trackers in the log',
  schema: 'trackers',
  sql: `alter table trackers.trackers add column if not exists in_log boolean not null default false;
    create index if not exists trackers_legacy on trackers.trackers (owner) where not in_log`,
};
