import { limits } from '../../../../config/limits.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Handle } from '../../../../platform/handle.ts';
import { invitationUrl, newCode, normalizeCode } from '../../../identity/registration/invitations/codes.ts';
import { countSignUpsLeft, inviteWithLink } from '../../../identity/registration/service/link-invitations.ts';
import type { Context } from '../../../model/context.ts';
import { fail, type Result } from '../../../model/result.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { findCurrentView, loadMembership } from '../../channels/service/access.ts';
import { managerOf, sendToChannel, type ChannelInput, type ChannelResult } from '../../channels/service/send.ts';
import { codeLengthMax } from '../commands.ts';
import { readLinks, readLinkUsers, type ChannelLink } from '../queries.ts';
import { isProduct } from '../../../../gateway/context.ts';

interface LinkInput {
  readonly id: string;
  readonly days: number;
  readonly uses?: number | null;
  readonly allowSignUp: boolean;
}

/** @throws UNAUTHENTICATED, BAD_USER_INPUT, RATE_LIMITED */
export async function createChannelLink(
  context: Context,
  { id, days, uses = null, allowSignUp }: LinkInput,
): Promise<Result<{ readonly link: ChannelLink }>> {
  const { clock, random } = context.services;
  const manager = managerOf(context);
  checkRange('days', days, limits.channelLinkDaysMax);
  if (uses !== null) checkRange('uses', uses, limits.channelLinkUsesMax);
  const view = await findCurrentView(context, id);
  if (view === undefined) return fail('channel-not-found', 'id');
  const [channelId, code, now] = [view.channel.id, newCode(random), clock.now()];
  const expiresAt = now + days * 86_400_000;
  const command = { type: 'CreateChannelLink', ...manager, code, now, expiresAt, ...(uses && { uses }) } as const;
  const result = await sendToChannel(context, channelId, command, null);
  if (!result.ok) return result;
  // The link comes first, so that an interruption cannot leave an invitation that it does not restrict.
  if (allowSignUp && manager.by) await inviteWithLink(context, { code, channelId, days, uses });
  return { ...result, link: { code, channelId, creatorId: manager.by ?? null, expiresAt, uses, used: 0 } };
}

function checkRange(field: string, value: number, max: number): void {
  if (value < 1 || value > max) throw badUserInput(serverMessage('error.fieldOutOfRange', { field, max }));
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

/** Needs no check of its own, because only managers and server keys can obtain a `ChannelLink`. */
export async function listLinkUsers({ services }: Context, link: ChannelLink): Promise<Handle[]> {
  return link.used === 0 ? [] : readLinkUsers(services.database, link);
}

export async function getSignUpsLeft(context: Context, { code, uses, used }: ChannelLink): Promise<number> {
  return Math.min(await countSignUpsLeft(context, code), uses === null ? Infinity : uses - used);
}

export const channelLinkUrl = ({ code }: ChannelLink, publicUrl: string): string => invitationUrl({ code, isLink: true }, publicUrl);
