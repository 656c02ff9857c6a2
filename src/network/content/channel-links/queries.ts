import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, isDeleted } from '../../visibility/accounts-sql.ts';
import { hasUseFor, isLinkActive } from '../../visibility/links-sql.ts';
import { invitationIdOf } from '../../identity/registration/invitations/codes.ts';
import { linkIdOf } from './tables.ts';

export interface ChannelLink {
  readonly code: string;
  readonly channelId: UserId;
  /** Null for a server key. */
  readonly creatorId: UserId | null;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
  /** Null if there is no limit. */
  readonly uses: number | null;
  readonly used: number;
}

/** `$2`: the current time. */
const selectUnexpired = `select code, channel_id as "channelId", creator_id as "creatorId", expires_at::float8 as "expiresAt",
  uses_max as uses, use_count::integer as used from ${live}.channel_links link where expires_at > $2`;

/** Omits a link whose channel or creator is suspended or deleted, and one that is used up unless the viewer needs no use. */
export async function findUsableLink(db: Queryable, code: string, now: number, viewerId: UserId | null): Promise<ChannelLink | undefined> {
  const text = `${selectUnexpired} and code = $1 and ${isLinkActive}
    and (${hasUseFor('$3::uuid')} or ${doesFollow('$3::uuid', 'link.channel_id')})`;
  return (await db.query<ChannelLink>({ name: 'channel-link', text, values: [code, now, viewerId] }))[0];
}

/** Newest first. It omits deleted accounts, and sign-ups that were not completed. */
export async function readLinkUsers(db: Queryable, { channelId, code }: Pick<ChannelLink, 'channelId' | 'code'>): Promise<Handle[]> {
  const rows = await db.query<{ handle: Handle }>({
    name: 'channel-link-users',
    text: `select handle from (select user_id, place from ${live}.channel_link_uses
        where link_id = $1 order by place desc limit ${limits.channelLinkUsersListedMax}) latest
      cross join lateral (select handle from ${live}.users where id = latest.user_id and not ${isDeleted('users.id')} offset 0) found
      order by latest.place desc`,
    values: [linkIdOf(channelId, code)],
  });
  return rows.map(({ handle }) => handle);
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

/** It stays true after the link has ended. */
export async function wasIssued(db: Queryable, code: string): Promise<boolean> {
  const text = `select from ${live}.issued_channel_links where invitation_id = $1`;
  return (await db.query({ text, values: [invitationIdOf(code)] })).length > 0;
}
