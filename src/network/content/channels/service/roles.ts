import { type ChannelInput, type ChannelResult, currentResult, managerOf, unchanged, sendToChannel } from './send.ts';
import { type ChannelRole, findMemberships, isMember, findAbsentManagers, findIneligibleManagers } from '../role-queries.ts';
import type { Context } from '../../../model/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { checkTakeover, findCurrentView, hasOwnersRights, isStaff } from './access.ts';
import { fail } from '../../../model/result.ts';
import type { UserId } from '../../../../events/ids.ts';
import { findUserId } from '../../../model/lookups.ts';
import { findActiveOrSuspended } from '../../../graph/relationships/suspended.ts';
import { findCredentials } from '../../../identity/accounts/queries.ts';
import { findRole } from '../../../identity/roles/roles.ts';
import { invite, type Invitation } from '../invitations/service.ts';
import { completeAdmission } from '../../channel-admissions/complete.ts';
import { promotionNoticeGeneration } from '../events.ts';
import { appointManager } from './manage.ts';
import { isProduct } from '../../../../gateway/context.ts';

interface RoleInput extends ChannelInput {
  readonly user: string;
  readonly role: ChannelRole;
}

/** @throws UNAUTHENTICATED, BAD_USER_INPUT, RATE_LIMITED */
export async function setChannelRole(context: Context, { id, user, role: wanted, commandId }: RoleInput): Promise<ChannelResult> {
  const { database } = context.services;
  const manager = managerOf(context);
  if (wanted === 'REQUESTED') throw badUserInput('The role REQUESTED cannot be set. A user asks to join with joinChannel.');
  const view = await findCurrentView(context, id);
  if (view === undefined) return fail('channel-not-found', 'id');
  const isByStaff = wanted === 'MANAGER' && !view.hasManager && (await isStaff(context));
  // The actor checks this too, but the errors below would tell an outsider who is a member.
  if (!isProduct(context) && view.role !== 'MANAGER' && !isByStaff) return fail('not-a-channel-manager', 'id');
  if (view.channel.status === 'SUSPENDED') return fail('channel-suspended', 'id');

  const channelId = view.channel.id;
  const userId = await findLocalUser(context, user, wanted);
  if (userId === undefined) return fail('user-not-found', 'user');
  const { role: current, isInvited, hasLapsedInvitation } = (await findMemberships(database, userId, [channelId]))[0]!;
  if (isProduct(context) && isMember(wanted) && (isInvited || current === 'NONE' || current === 'BANNED'))
    return admit(context, { channelId, userId, commandId, formerRole: current }, wanted);
  if (wanted === current || (wanted === 'INVITED' && isMember(current)))
    return unchanged(context, channelId, commandId, ['SetChannelRole', userId, wanted]);
  const role = wanted === 'INVITED' && current === 'REQUESTED' ? 'MEMBER' : wanted;
  if (role === 'INVITED') return invite(context, { channelId, userId, hasLapsedInvitation, commandId, formerRole: current });
  if (current === 'MANAGER' && userId !== context.viewerId && !hasOwnersRights(context, view)) return fail('not-the-channel-owner', 'user');
  if (role === 'BANNED' && userId === manager.by) return fail('cannot-ban-self', 'user');
  if (role === 'BANNED' && view.channel.access === 'OPEN' && !isProduct(context) && (await findRole(context.services, userId)) !== null)
    return fail('cannot-ban-staff', 'user');

  const isWaiting = isMember(role) && !isMember(current);
  // Staff cannot read a private channel, so they must not let anyone into one.
  if (isWaiting && (isByStaff || current !== 'REQUESTED')) return fail('user-not-in-channel', 'user');
  if (isByStaff) return checkTakeover(context, view.channel, userId, 'user') ?? appointManager(context, channelId, userId, commandId);
  const command = { type: 'SetChannelRole', userId, role, absent: await findAbsentManagers(database, channelId) } as const;
  const notifies = current === 'REQUESTED';
  const notifiesOfPromotion = role === 'MANAGER' && context.services.cluster.understands(promotionNoticeGeneration);
  const facts = {
    ...(notifiesOfPromotion && { notifiesOfPromotion }),
    ...(isWaiting && { isWaiting }),
    ...(notifies && { notifies }),
    formerRole: current,
    ineligible: await findIneligibleManagers(database, channelId),
  };
  return sendToChannel(context, channelId, { ...command, ...manager, ...facts }, commandId, 'user');
}

/** A suspended user can be shut out before their suspension ends. */
async function findLocalUser(context: Context, input: string, role: ChannelRole): Promise<UserId | undefined> {
  const userId = await (role === 'INVITED' || role === 'MANAGER' ? findUserId : findActiveOrSuspended)(input, context);
  return userId && (await findCredentials(context.services.database, userId))?.userId;
}

/** The product needs no consent from its users, so it invites one and accepts for them. */
async function admit(
  context: Context,
  { channelId, userId, commandId, formerRole }: Omit<Invitation, 'hasLapsedInvitation'>,
  role: 'MEMBER' | 'MANAGER',
): Promise<ChannelResult> {
  // The actor of a suspended user would refuse to follow the channel.
  if ((await findUserId(userId, context)) === undefined) return fail('user-not-found', 'user');
  // `completeAdmission` would leave an ordinary invitation for the user to answer, so this one replaces it.
  const begun = await sendToChannel(
    context,
    channelId,
    { type: 'AdmitToChannel', userId, role, renews: true, formerRole },
    commandId,
    'user',
  );
  if (!begun.ok) return begun;
  await completeAdmission(context.services, { channelId, userId });
  return { ...begun, ...(await currentResult(context, channelId)) };
}
