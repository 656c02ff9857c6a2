import type { FollowOptions } from '../../graph/follow-options/events.ts';
import type { Handle } from '../../../platform/handle.ts';
import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, isInactive } from '../../visibility/accounts-sql.ts';
import { limits } from '../../../config/limits.ts';
import { type Queryable, plainArray } from '../../../projections/postgres/database.ts';
import type { UserId } from '../../../events/ids.ts';
import { followOptionColumns } from '../../graph/follow-options/queries.ts';
import { hasRequested } from '../../graph/follow-requests/queries.ts';

export type ChannelRole = 'NONE' | 'INVITED' | 'REQUESTED' | 'MEMBER' | 'MANAGER' | 'BANNED';

/** One user's view of a channel. */
export interface Membership extends FollowOptions {
  readonly role: ChannelRole;
  /** Also true for a member whose invitation to an open channel was not completed. */
  readonly isInvited: boolean;
  readonly memberCount: number;
  readonly hasManager: boolean;
  /** Only a manager may see it. */
  readonly requestCount: number;
  /** Only staff may see it. */
  readonly moderatedBy: Handle | null;
}

export const isMember = (role: ChannelRole): role is 'MEMBER' | 'MANAGER' => role === 'MEMBER' || role === 'MANAGER';

const has = (table: string) => `exists (select from ${live}.${table} where (channel_id, user_id) = (channels.id, $2) offset 0)`;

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
        case when ${doesFollow('$2', 'channels.id')} then case when ${has('channel_managers')} then 'MANAGER' else 'MEMBER' end
          when exists (select from ${live}.blocks where (blocker, blocked) = (channels.id, $2) offset 0) then 'BANNED'
          when ${has('channel_invitations')} then 'INVITED'
          when ${hasRequested('$2', 'channels.id')} then 'REQUESTED' else 'NONE' end as role,
        ${has('channel_invitations')} as "isInvited",
        exists (select from ${live}.channel_managers manager where channel_id = channels.id and ${canAct} is true offset 0) as "hasManager",
        case when ${has('channel_managers')} then ${countUpToPage(selectRequests('channels.id'))} else 0 end as "requestCount",
        (select handle from ${live}.users where users.id = moderated_by) as "moderatedBy"
      from ${live}.channels where id = any($1::uuid[])`,
    values: [plainArray(ids), user],
  });
  return ids.map((id) => found.find((row) => row.id === id) ?? null);
}

export async function findAbsentManagers(db: Queryable, channelId: UserId): Promise<UserId[]> {
  const text = `select user_id as id from ${live}.channel_managers manager where channel_id = $1 and ${canAct} is not true`;
  return (await db.query<{ id: UserId }>({ name: 'absent-managers', text, values: [channelId] })).map(({ id }) => id);
}

/** The user's invitations, and the requests to the channels that they manage. */
export async function countPending(db: Queryable, user: UserId): Promise<number> {
  const pending = `select from ${live}.channel_invitations where user_id = $1 and ${isInactive('channel_invitations.channel_id')} is not true
    union all select from ${live}.channel_managers manager, lateral (${selectRequests('manager.channel_id')} offset 0) request
      where user_id = $1 and ${isInactive('manager.channel_id')} is not true`;
  const [found] = await db.query<{ count: number }>({
    name: 'pending-channels',
    text: `select ${countUpToPage(pending)} as count`,
    values: [user],
  });
  return found!.count;
}
