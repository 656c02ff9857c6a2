import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Context } from '../../../model/context.ts';
import { parseChannelId } from '../../../model/values/channel.ts';
import { invitationIdOf } from '../invitations/codes.ts';
import type { Invitation } from '../invitations/store.ts';

/**
 * Call it after the read model has caught up. The error does not reveal whether a channel exists.
 * @throws BAD_USER_INPUT
 */
export async function parseInvitationChannels(context: Context, input: readonly string[]): Promise<UserId[]> {
  if (input.length === 0) return [];
  const refuse = () => badUserInput(serverMessage('error.invitationChannels', { max: limits.invitationChannelsMax }));
  const ids = [...new Set(input)].map(parseChannelId);
  if (ids.length > limits.invitationChannelsMax || !ids.every((id) => id !== undefined)) throw refuse();
  const { openIds, privateIds } = await context.services.firstChannels.findOffered(viewerOf(context), ids);
  if (openIds.length + privateIds.length < ids.length) throw refuse();
  return ids;
}

/** Staff see every invitation. With its code, they could create an account that reads a private channel which they do not manage. */
export async function isCodeHidden({ services, viewerId }: Context, { issuerId, channelIds }: Invitation): Promise<boolean> {
  if (channelIds.length === 0 || issuerId === viewerId) return false;
  return services.firstChannels.hasPrivate(channelIds);
}

/** In place of a hidden code, it returns the invitation's id, which is enough to revoke it. */
export async function getShownCode(context: Context, invitation: Invitation): Promise<string> {
  return (await isCodeHidden(context, invitation)) ? invitationIdOf(invitation.code) : invitation.code;
}
