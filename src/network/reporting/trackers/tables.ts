import type { StateTableSql } from '../../../projections/migrate.ts';

// Trackers and what they keep stand beside the sessions, outside of what a replay builds.

const create = `
create schema if not exists trackers;
-- One row for each stream that somebody follows. What was kept and from where to go on are written together.
create table if not exists trackers.sources (
  type text not null,
  name text not null,
  cursor text,
  seen bigint not null default 0,
  dropped bigint not null default 0,
  -- Rises when a tracker begins or ends.
  version bigint not null default 0,
  -- The node that reads the stream, and until when the others leave it to that one.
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
  -- What the source had counted at the launch, and at the end.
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
  -- Empty for a post of this system, which is read where it stands.
  text text not null,
  post_id uuid,
  created_at timestamptz not null,
  kept_at timestamptz not null default now(),
  unique (tracker, message_id));
create index if not exists messages_of_tracker on trackers.messages (tracker, number);
create index if not exists messages_by_id on trackers.messages (message_id);
create index if not exists messages_by_age on trackers.messages (kept_at) where post_id is null;
-- Names may be longer than other indexes take.
create index if not exists messages_by_author on trackers.messages using hash (author_id);`;

export const trackerTables: StateTableSql = { name: 'trackers', schema: 'trackers', sql: create };
