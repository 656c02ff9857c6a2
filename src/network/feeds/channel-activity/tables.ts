import type { StateTableSql } from '../../../projections/migrate-schema.ts';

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
