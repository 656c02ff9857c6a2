import { limits } from '../../../../config/limits.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { newCode, normalizeCode } from '../../../identity/registration/invitations/codes.ts';
import type { Context } from '../../../model/context.ts';
import { fail, type Result } from '../../../model/result.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { findCurrentView, loadMembership } from '../../channels/service/access.ts';
import { managerOf, sendToChannel, type ChannelInput, type ChannelResult } from '../../channels/service/send.ts';
import { codeLengthMax } from '../commands.ts';
import { readLinks, type ChannelLink } from '../queries.ts';
import { isProduct } from '../../../../gateway/context.ts';

/** @throws UNAUTHENTICATED, BAD_USER_INPUT, RATE_LIMITED */
export async function createChannelLink(
  context: Context,
  { id, days }: { readonly id: string; readonly days: number },
): Promise<Result<{ readonly link: ChannelLink }>> {
  const { clock, random } = context.services;
  const manager = managerOf(context);
  const max = limits.channelLinkDaysMax;
  if (days < 1 || days > max) throw badUserInput(serverMessage('error.fieldOutOfRange', { field: 'days', max }));
  const view = await findCurrentView(context, id);
  if (view === undefined) return fail('channel-not-found', 'id');
  const [channelId, code, now] = [view.channel.id, newCode(random), clock.now()];
  const expiresAt = now + days * 86_400_000;
  const result = await sendToChannel(context, channelId, { type: 'CreateChannelLink', ...manager, code, now, expiresAt }, null);
  return result.ok ? { ...result, link: { code, channelId, creatorId: manager.by ?? null, expiresAt } } : result;
}

/** @throws UNAUTHENTICATED */
export async function revokeChannelLink(context: Context, input: ChannelInput & { readonly code: string }): Promise<ChannelResult> {
  const manager = managerOf(context);
  const view = await findCurrentView(context, input.id);
  if (view === undefined) return fail('channel-not-found', 'id');
  const code = normalizeCode(input.code);
  if (code === '' || code.length > codeLengthMax) return fail('channel-link-invalid', 'code');
  return sendToChannel(context, view.channel.id, { type: 'RevokeChannelLink', ...manager, code }, input.commandId);
}

export async function listChannelLinks(context: Context, { id }: ChannelRow): Promise<ChannelLink[]> {
  const { database, clock } = context.services;
  const manages = isProduct(context) || (await loadMembership(context, id))?.role === 'MANAGER';
  return manages ? readLinks(database, id, clock.now()) : [];
}

/** The code is in the URL fragment, so proxies do not log it. */
export const channelLinkUrl = ({ code }: ChannelLink, publicUrl: string): string => `${publicUrl}/channels/join#${code}`;
