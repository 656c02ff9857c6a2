import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/** Read markers. Earlier versions also stored here which conversations are archived and muted. */
export const conversationMarksTable: StateTableSql = {
  name: 'conversation marks',
  schema: 'starling',
  sql: `create table if not exists starling.conversation_marks (
    user_id uuid not null,
    conversation uuid not null,
    -- Log positions of the last message that was read, shown as read to other members (the read receipt), and archived.
    read bigint,
    shown bigint,
    archived bigint,
    muted boolean not null default false,
    primary key (user_id, conversation))`,
};

/** Finds the unrecorded rows without reading the markers. */
export const unrecordedMarksIndex: StateTableSql = {
  name: 'legacy conversation marks',
  schema: 'starling',
  sql: 'create index if not exists conversation_marks_legacy on starling.conversation_marks (user_id) where muted or archived is not null',
};
