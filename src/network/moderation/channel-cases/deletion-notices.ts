import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { findChannelName } from '../../content/channels/former-name.ts';

// The read model drops a deleted channel's memberships, so they are copied first. A copy is a notice only once the decision is recorded.

export const deletionNoticesTable: StateTableSql = {
  name: 'channel deletion notices',
  schema: 'starling',
  sql: `
create table if not exists starling.channel_deletion_notices (
  user_id uuid not null,
  channel_id uuid not null,
  expires_at timestamptz not null,
  primary key (user_id, channel_id))`,
};

/** Call this before staff delete the channel. */
export async function rememberMembers(db: Queryable, channelId: UserId): Promise<void> {
  await db.query({
    text: `insert into starling.channel_deletion_notices
      select follower, followee, now() + interval '${limits.channelDeletionNoticeMs} milliseconds' from ${live}.follows where followee = $1
      order by place on conflict (user_id, channel_id) do update set expires_at = excluded.expires_at`,
    values: [channelId],
  });
}

interface DeletedChannel {
  readonly id: UserId;
  readonly name: string;
  /** Milliseconds since the epoch. */
  readonly deletedAt: number;
}

/** @throws UNAUTHENTICATED */
export async function listDeletedChannels(context: Context): Promise<DeletedChannel[]> {
  const { services } = context;
  const found = await services.database.query<Omit<DeletedChannel, 'name'> & { place: string }>({
    name: 'deleted-channels',
    text: `select channel_id as id, place, at::float8 as "deletedAt" from starling.channel_deletion_notices, lateral (
        select place, at from ${live}.mod_record entry where entry.user_id = channel_id and kind = 'DECISION' and 'DELETE' = any(measures) limit 1) decision
      where user_id = $1 and expires_at > now() order by place desc limit ${limits.pageSizeDefault}`,
    values: [viewerOf(context)],
  });
  return Promise.all(
    found.map(async ({ place, ...channel }) => ({ ...channel, name: await findChannelName(services, channel.id, place) })),
  );
}
