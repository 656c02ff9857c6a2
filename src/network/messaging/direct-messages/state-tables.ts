import type { StateTableSql } from '../../../projections/migrate.ts';

/** Read, archive and mute markers. They stay out of the log, which is permanent and should not record when people read. */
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
