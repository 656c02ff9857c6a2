import type { Context } from '../../../model/context.ts';
import { type ChannelInput, type ChannelResult, sendToChannel, unchanged } from './send.ts';
import { asOneAction, viewerOf } from '../../../../gateway/context.ts';
import { findCurrentView, isStaff } from './access.ts';
import { fail, toResult } from '../../../model/result.ts';
import { hasNoFollow, sendFollow } from '../../../graph/follows/send.ts';
import { parseChannelId } from '../../../model/values/channel.ts';
import type { UserId } from '../../../../events/ids.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { findAbsentManagers, findIneligibleManagers, findMemberships, isMember, type Membership } from '../role-queries.ts';
import { pickOptions } from '../../../graph/follow-options/commands.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';

/** In a private channel, the follow is a request until a manager or an invitation accepts it. */
export async function joinChannel(context: Context, { id, commandId }: ChannelInput): Promise<ChannelResult> {
  const userId = viewerOf(context);
  const view = await findCurrentView(context, id);
  if (view === undefined || (view.channel.access === 'INVITATION' && view.role === 'NONE')) return fail('channel-not-found', 'id');
  const isBanned = view.role === 'BANNED';
  if (isBanned && !(view.channel.access === 'OPEN' && (await isStaff(context)))) return fail('banned-from-channel', 'id');
  if (view.channel.status === 'SUSPENDED') return fail('channel-suspended', 'id');
  const channelId = view.channel.id;
  const action = asOneAction(context);
  // Staff must be able to read an open channel, even if they were banned before they became staff.
  const lifted = isBanned && (await sendToChannel(action, channelId, { type: 'SetChannelRole', userId, role: 'NONE', absent: [] }, null));
  if (lifted && !lifted.ok) return lifted;
  const reply = await sendFollow(action, userId, channelId, commandId);
  const followed = toResult(reply, 'id', { channelId });
  if (!reply.accepted || !followed.ok || !view.isInvited) return followed;
  // Retrying a join that the user has since taken back must not use up a later invitation.
  if (reply.repeated && (await hasNoFollow(context, userId, channelId, reply.position))) return followed;
  const accepted = await sendToChannel(action, channelId, { type: 'UseChannelInvitation', userId, ...senderOf(view) }, null);
  return { ...accepted, commandId: followed.commandId! };
}

const senderOf = ({ invitedBy }: Membership) => invitedBy && { senderId: invitedBy };

/**
 * Makes a new channel's first manager a member, which the channel has recorded as an invitation. If this step is lost, the user finds that
 * invitation, and a retry accepts it. A retry after the user has joined or was removed finds none.
 */
export async function acceptInvitationFor(context: Context, userId: UserId, invited: ChannelResult): Promise<ChannelResult> {
  if (!invited.ok) return invited;
  const { channelId, commandId } = invited;
  await waitForLogTail(context.services);
  const [membership] = await findMemberships(context.services.database, userId, [channelId]);
  if (!membership?.isInvited) return invited;
  if (!(await sendFollow(context, userId, channelId, null)).accepted) return fail('user-not-found', 'user');
  return { ...(await sendToChannel(context, channelId, { type: 'UseChannelInvitation', userId }, null)), commandId: commandId! };
}

/** It succeeds for someone who has already left, without revealing whether the channel exists. */
export async function leaveChannel(context: Context, { id, commandId }: ChannelInput): Promise<ChannelResult> {
  const userId = viewerOf(context);
  const channelId = parseChannelId(id);
  if (channelId === undefined) return fail('channel-not-found', 'id');
  const view = await findCurrentView(context, id);
  if (view === undefined || view.role === 'NONE' || view.role === 'BANNED')
    return unchanged(context, channelId, commandId, ['LeaveChannel', userId]);
  if (view.role === 'REQUESTED')
    return sendToChannel(context, channelId, { type: 'WithdrawChannelRequest', userId, byOperator: true }, commandId);
  const answer = view.role === 'INVITED' && ({ declines: true, ...senderOf(view) } as const);
  const absent = await findAbsentManagers(context.services.database, channelId);
  const ineligible = await findIneligibleManagers(context.services.database, channelId);
  return sendToChannel(context, channelId, { type: 'LeaveChannel', userId, byOperator: true, absent, ineligible, ...answer }, commandId);
}

interface OptionsInput extends ChannelInput {
  readonly notify?: boolean | null;
  readonly hideFromHome?: boolean | null;
}

/** A channel owns its posts as a user owns their reposts, so the option that hides reposts hides them. */
export async function setChannelOptions(context: Context, { id, notify, hideFromHome, commandId }: OptionsInput): Promise<ChannelResult> {
  viewerOf(context);
  const view = await findCurrentView(context, id);
  if (view === undefined) return fail('channel-not-found', 'id');
  if (!isMember(view.role)) return fail('not-a-channel-member', 'id');
  const channelId = view.channel.id;
  const command = { type: 'SetFollowOptions', followeeId: channelId, ...pickOptions({ notify, hideReposts: hideFromHome }) } as const;
  return toResult(await sendCommand(context, command, commandId), 'id', { channelId });
}
