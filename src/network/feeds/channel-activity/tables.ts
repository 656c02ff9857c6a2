import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { threadOf } from '../../content/threads/rules.ts';
import { readModelTable } from '../../model/declarations/table.ts';

export const channelReadTables: StateTableSql = {
  name: 'read markers of channels',
  schema: 'starling',
  sql: `
create table if not exists starling.channel_read_marks (
  user_id uuid not null,
  channel_id uuid not null,
  place bigint not null,
  primary key (user_id, channel_id));
-- Nobody could mark a post as read before this migration, so all earlier posts count as read. A new database has no checkpoint yet.
create table if not exists starling.channel_read_start (place bigint primary key);
insert into starling.channel_read_start select max(place) from starling.checkpoints
  having max(place) is not null and not exists (select from starling.channel_read_start);`,
};

export const threadReadTable: StateTableSql = {
  name: 'read markers of threads',
  schema: 'starling',
  sql: `
create table if not exists starling.thread_read_marks (
  user_id uuid not null,
  thread_id uuid not null,
  channel_id uuid,
  -- The thread's posts up to this position are read, and so are those at the positions in singles.
  place bigint not null,
  singles bigint[] not null,
  primary key (user_id, thread_id));`,
};

export const replyReadStartTable: StateTableSql = {
  name: 'start of unread replies',
  schema: 'starling',
  sql: `
-- No reply could be unread before this migration, so all earlier ones count as read. A new database has no checkpoint yet.
create table if not exists starling.reply_read_start (place bigint primary key);
insert into starling.reply_read_start select max(place) from starling.checkpoints
  having max(place) is not null and not exists (select from starling.reply_read_start);`,
};

/** The threads of channels that have replies. `place` is that of the latest one, even if it was deleted. */
export const repliedThreads = readModelTable({
  name: 'replied_threads',
  columns: { thread_id: 'uuid not null', channel_id: 'uuid not null', place: 'bigint not null' },
  key: ['thread_id'],
  indexes: { replied_threads_by_channel: '(channel_id, place)' },
  addedBy: {
    PostCreated: ({ postId, inReplyTo, details, history }) =>
      inReplyTo && details?.channel && !history ? { thread_id: postId, channel_id: details.channel.id } : [],
  },
  completedBy: `select distinct on (1) ${threadOf('batch.thread_id', 'schema')}, channel_id, place from batch order by 1, place desc`,
  upserts: ['channel_id', 'place'],
  onAccountDeletion: { keepBecause: 'it does not identify any user' },
});
