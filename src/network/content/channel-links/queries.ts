import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';

export interface ChannelLink {
  readonly code: string;
  readonly channelId: UserId;
  /** Null for a server key. */
  readonly creatorId: UserId | null;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
}

/** `$2`: the current time. */
const selectUnexpired = `select code, channel_id as "channelId", creator_id as "creatorId", expires_at::float8 as "expiresAt"
  from ${live}.channel_links link where expires_at > $2`;

/** Omits a link whose channel or creator is suspended or deleted. */
export async function findUsableLink(db: Queryable, code: string, now: number): Promise<ChannelLink | undefined> {
  const text = `${selectUnexpired} and code = $1 and (${isInactive('link.channel_id')} or ${isInactive('link.creator_id')}) is not true`;
  return (await db.query<ChannelLink>({ name: 'channel-link', text, values: [code, now] }))[0];
}

/** Newest first. It includes the links of a suspended creator, so that they can be revoked before they work again. */
export function readLinks(db: Queryable, channelId: UserId, now: number): Promise<ChannelLink[]> {
  return db.query({ name: 'channel-links', text: `${selectUnexpired} and channel_id = $1 order by place desc`, values: [channelId, now] });
}

/** Whether the user's membership, request or invitation has ended since the link was created, unless they only declined or withdrew. */
export async function hasLeftSince(db: Queryable, userId: UserId, { channelId, code }: ChannelLink): Promise<boolean> {
  const found = await db.query({
    text: `select from ${live}.channel_departures where (channel_id, user_id) = ($1, $2) and not declined
      and place > (select place from ${live}.channel_links where (channel_id, code) = ($1, $3))`,
    values: [channelId, userId, code],
  });
  return found.length > 0;
}
