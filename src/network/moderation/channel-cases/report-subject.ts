import { type UserId, userStreamOf } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { findCurrentView } from '../../content/channels/service/access.ts';
import type { Context } from '../../model/context.ts';
import { findAnyChannel } from './queries.ts';

/**
 * Returns undefined unless the viewer can see the channel, or was once invited or admitted to it. The read model forgets an invitation when
 * it ends, so this reads the channel's stream, as `findPastAccess` does.
 */
export async function findChannelSubject(context: Context, input: string): Promise<{ userId: UserId; invitedBy?: UserId } | undefined> {
  const { database, evidenceLog } = context.services;
  const viewerId = viewerOf(context);
  let hasSeen = (await findCurrentView(context, input)) !== undefined;
  const channel = await findAnyChannel(database, input);
  if (channel === undefined || channel.status === 'DELETED') return undefined;
  let invitedBy: UserId | undefined;
  for await (const commits of evidenceLog.read(userStreamOf(channel.id)))
    for (const event of commits.flatMap(({ events }) => events)) {
      if (event.type === 'FollowerAccepted' && event.followerId === viewerId) hasSeen = true;
      if (event.type !== 'ChannelInvitationSent' || event.userId !== viewerId) continue;
      hasSeen = true;
      // The invitation of a server key names the channel itself.
      if (event.by !== channel.id) invitedBy = event.by ?? invitedBy;
    }
  return hasSeen ? { userId: channel.id, ...(invitedBy && { invitedBy }) } : undefined;
}
