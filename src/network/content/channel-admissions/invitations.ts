import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { OfferedChannels } from '../../identity/registration/first-channels.ts';
import { findInvitedChannels, type Invitation } from '../../identity/registration/invitations/store.ts';
import type { Context } from '../../model/context.ts';
import type { ChannelRow } from '../../model/values/channel.ts';
import { findChannels } from '../channels/queries.ts';
import { findMemberships } from '../channels/role-queries.ts';
import { findView } from '../channels/service/access.ts';
import { invitationIdOf, normalizeCode } from '../../identity/registration/invitations/codes.ts';
import { isInvitationValid } from '../../identity/registration/service/register.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { live } from '../../model/sql/live-schema.ts';

/**
 * Returns those of the channels that the user can include in an invitation to the site now. For a private one, that is only its owner, because
 * other managers could not see or revoke the invitation.
 */
export async function findOfferedChannels(db: Queryable, issuerId: UserId | null, ids: readonly UserId[]): Promise<OfferedChannels> {
  const [channels, memberships] = await Promise.all([findChannels(db, ids), findMemberships(db, issuerId, ids)]);
  const offered = ids.flatMap((id, index) => {
    const [channel, membership] = [channels.get(id), memberships[index]];
    return channel?.status === 'ACTIVE' &&
      (channel.access === 'OPEN' ? membership?.role !== 'BANNED' : issuerId !== null && membership?.ownerId === issuerId)
      ? channel
      : [];
  });
  const idsOf = (isOpen: boolean) => offered.filter(({ access }) => (access === 'OPEN') === isOpen).map(({ id }) => id);
  return { openIds: idsOf(true), privateIds: idsOf(false) };
}

/** Like a link, an invitation loses a private channel permanently when its issuer stops being a manager. */
export async function findStillOffered(db: Queryable, issuerId: UserId, ids: readonly UserId[], code: string): Promise<OfferedChannels> {
  const { openIds, privateIds } = await findOfferedChannels(db, issuerId, ids);
  const managedSince = await db.query<{ id: UserId }>({
    text: `select channel_id as id from ${live}.channel_managers
      where user_id = $1 and channel_id = any($2::uuid[]) and place < (select place from ${live}.invitations where id = $3)`,
    values: [issuerId, privateIds, invitationIdOf(code)],
  });
  return { openIds, privateIds: privateIds.filter((id) => managedSince.some((row) => row.id === id)) };
}

export async function listInvitationChannels(context: Context, { channelIds }: Pick<Invitation, 'channelIds'>): Promise<ChannelRow[]> {
  const views = await Promise.all(channelIds.map((id) => findView(context, id)));
  return views.flatMap((view) => view?.channel ?? []);
}

/**
 * An invitation admits only new accounts, so a member learns of no channel that they could not find without it.
 * @throws UNAUTHENTICATED
 */
export async function listChannelsOfCode(context: Context, code: string): Promise<ChannelRow[]> {
  viewerOf(context);
  if (!(await isInvitationValid(context, code))) return [];
  return listInvitationChannels(context, { channelIds: await findInvitedChannels(context.services, normalizeCode(code)) });
}
