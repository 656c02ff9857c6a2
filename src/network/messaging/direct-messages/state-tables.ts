import type { StateTableSql } from '../../../projections/migrate.ts';

/** What each has done with a conversation. The log, which is for ever, should not know when people read. */
export const conversationMarksTable: StateTableSql = {
  name: 'conversation marks',
  schema: 'starling',
  sql: `create table if not exists starling.conversation_marks (
    user_id uuid not null,
    conversation uuid not null,
    -- Places of messages: up to where it is read, how much of that the others know, and up to where it is out of the list.
    read bigint,
    shown bigint,
    archived bigint,
    muted boolean not null default false,
    primary key (user_id, conversation))`,
};
