import type { FollowOptions } from '../../graph/follow-options/events.ts';
import type { Handle } from '../../../platform/handle.ts';
import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, isDeleted, isInactive, type UserSql } from '../../visibility/accounts-sql.ts';
import { limits } from '../../../config/limits.ts';
import { type Queryable, plainArray } from '../../../projections/postgres/database.ts';
import type { UserId } from '../../../events/ids.ts';
import { followOptionColumns } from '../../graph/follow-options/queries.ts';
import { hasRequested } from '../../graph/follow-requests/queries.ts';
import type { NotifyDefault } from '../notify-defaults/events.ts';
import { isShownInvitation, isValidInvitation } from '../../visibility/invitations-sql.ts';

export type ChannelRole = 'NONE' | 'INVITED' | 'REQUESTED' | 'MEMBER' | 'MANAGER' | 'BANNED';

/** One user's view of a channel. */
export interface Membership extends FollowOptions {
  readonly role: ChannelRole;
  /** Also true for a member whose invitation to an open channel was not completed. */
  readonly isInvited: boolean;
  /** The manager who sent the invitation, if there is one and it names them. */
  readonly invitedBy: UserId | null;
  /** The channel's actor has an invitation that is not valid any more. */
  readonly hasLapsedInvitation: boolean;
  /** Only members may learn who it is. */
  readonly ownerId: UserId | null;
  readonly memberCount: number;
  readonly hasManager: boolean;
  readonly notifyDefault: NotifyDefault;
  /** Only a manager may see it. */
  readonly requestCount: number;
  /** Only staff may see it. */
  readonly moderatedBy: Handle | null;
}

export const isMember = (role: ChannelRole): role is 'MEMBER' | 'MANAGER' => role === 'MEMBER' || role === 'MANAGER';

const isManager = (user: UserSql) =>
  `exists (select from ${live}.channel_managers where (channel_id, user_id) = (channels.id, ${user}) offset 0)`;

/** An SQL expression for the user's `ChannelRole` in the row `channels`. */
export const roleSql = (user: UserSql): string => `case
  when ${doesFollow(user, 'channels.id')} then case when ${isManager(user)} then 'MANAGER' else 'MEMBER' end
  when exists (select from ${live}.blocks where (blocker, blocked) = (channels.id, ${user}) offset 0) then 'BANNED'
  when (select ${isValidInvitation('sent')} from ${live}.channel_invitations sent where (channel_id, user_id) = (channels.id, ${user})) then 'INVITED'
  when ${hasRequested(user, 'channels.id')} then 'REQUESTED' else 'NONE' end`;

/** A suspended owner stays the owner, so that nobody can take the channel while they are away. */
const canOwn = `(${doesFollow('manager.user_id', 'manager.channel_id')} and not ${isDeleted('manager.user_id')})`;

const ownerId = `(select user_id from (select * from ${live}.channel_managers where channel_id = channels.id
    order by user_id is distinct from (select user_id from ${live}.channel_owners where channel_id = channels.id), place offset 0) manager
  where ${canOwn} is true limit 1)`;

/** An SQL condition on the row `manager`. Someone who has not joined yet, or whose account is inactive, cannot act. */
const canAct = `(${doesFollow('manager.user_id', 'manager.channel_id')} and not ${isInactive('manager.user_id')})`;

const selectRequests = (channel: string) =>
  `select from ${live}.follow_requests where followee = ${channel} and ${isInactive('follow_requests.follower')} is not true`;

const countUpToPage = (select: string) => `(select count(*)::int from (${select} limit ${limits.pageSizeMax}) counted)`;

/** Returns one result per id, with null for a channel that does not exist. */
export async function findMemberships(db: Queryable, user: UserId | null, ids: readonly UserId[]): Promise<(Membership | null)[]> {
  const found = await db.query<Membership & { id: UserId }>({
    name: 'channel-memberships',
    text: `select id, member_count::float8 as "memberCount", ${followOptionColumns('$2::uuid', 'channels.id')},
        ${roleSql('$2')} as role, coalesce((select setting from ${live}.notify_defaults where channel_id = channels.id), 'OFF') as "notifyDefault",
        invitation.is_valid is true as "isInvited", invitation.is_valid is false as "hasLapsedInvitation",
        case when invitation.is_valid then invitation.invited_by end as "invitedBy", ${ownerId} as "ownerId",
        exists (select from ${live}.channel_managers manager where channel_id = channels.id and ${canAct} is true offset 0) as "hasManager",
        case when ${isManager('$2')} then ${countUpToPage(selectRequests('channels.id'))} else 0 end as "requestCount",
        (select handle from ${live}.users where users.id = moderated_by) as "moderatedBy"
      from ${live}.channels left join lateral (select invited_by, ${isValidInvitation('own')} as is_valid from ${live}.channel_invitations own
        where (channel_id, user_id) = (channels.id, $2) offset 0) invitation on true
      where id = any($1::uuid[])`,
    values: [plainArray(ids), user],
  });
  return ids.map((id) => found.find((row) => row.id === id) ?? null);
}

export async function findAbsentManagers(db: Queryable, channelId: UserId): Promise<UserId[]> {
  const text = `select user_id as id from ${live}.channel_managers manager where channel_id = $1 and ${canAct} is not true`;
  return (await db.query<{ id: UserId }>({ name: 'absent-managers', text, values: [channelId] })).map(({ id }) => id);
}

export async function findIneligibleManagers(db: Queryable, channelId: UserId): Promise<UserId[]> {
  const text = `select user_id as id from ${live}.channel_managers manager where channel_id = $1 and ${canOwn} is not true`;
  return (await db.query<{ id: UserId }>({ name: 'ineligible-managers', text, values: [channelId] })).map(({ id }) => id);
}

/** The user's invitations, and the requests to the channels that they manage. */
export async function countPending(db: Queryable, user: UserId): Promise<number> {
  const pending = `select from ${live}.channel_invitations own
      where user_id = $1 and (not ${isInactive('own.channel_id')} and ${isShownInvitation('own')}) is true
    union all select from ${live}.channel_managers manager, lateral (${selectRequests('manager.channel_id')} offset 0) request
      where user_id = $1 and ${isInactive('manager.channel_id')} is not true`;
  const [found] = await db.query<{ count: number }>({
    name: 'pending-channels',
    text: `select ${countUpToPage(pending)} as count`,
    values: [user],
  });
  return found!.count;
}
