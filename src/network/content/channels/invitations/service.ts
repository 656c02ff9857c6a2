import type { UserId } from '../../../../events/ids.ts';
import type { Context } from '../../../model/context.ts';
import { fail } from '../../../model/result.ts';
import type { ChannelRole, Membership } from '../role-queries.ts';
import { managerOf, sendToChannel, type ChannelResult } from '../service/send.ts';
import { countLapsedInvitations } from './queries.ts';

export interface Invitation extends Pick<Membership, 'hasLapsedInvitation'> {
  readonly channelId: UserId;
  readonly userId: UserId;
  readonly formerRole: ChannelRole;
  readonly commandId: string | null | undefined;
}

/**
 * Invites an outsider. The caller has checked that the viewer manages the channel.
 * @throws RATE_LIMITED
 */
export async function invite(
  context: Context,
  { channelId, userId, hasLapsedInvitation, commandId, formerRole }: Invitation,
): Promise<ChannelResult> {
  const { viewerId, loaders, services } = context;
  const relation = viewerId && (await loaders.relations.load(userId));
  if (relation && (relation.blocks || relation.blockedBy)) return fail('blocked', 'user');
  const renews = hasLapsedInvitation && { renews: true as const };
  const command = {
    type: 'SetChannelRole',
    ...managerOf(context),
    userId,
    role: 'INVITED',
    absent: [],
    notifies: true,
    ...renews,
    formerRole,
  } as const;
  const result = await sendToChannel(context, channelId, command, commandId, 'user');
  if (result.ok || result.error.code !== 'too-many-channel-invitations') return result;
  // Otherwise, a former manager's invitations could use up the limit forever. Counting them is too slow to do it every time.
  const lapsedCount = await countLapsedInvitations(services.database, channelId);
  return sendToChannel(context, channelId, { ...command, lapsedCount }, commandId, 'user');
}
