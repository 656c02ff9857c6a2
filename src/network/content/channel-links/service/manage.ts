import { limits } from '../../../../config/limits.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Handle } from '../../../../platform/handle.ts';
import { codeOfRequest, invitationIdOf, invitationUrl, newCode, normalizeCode } from '../../../identity/registration/invitations/codes.ts';
import { countSignUpsLeft, inviteWithLink } from '../../../identity/registration/service/link-invitations.ts';
import type { Context } from '../../../model/context.ts';
import { fail, type Result } from '../../../model/result.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { findCurrentView, loadMembership } from '../../channels/service/access.ts';
import { currentResult, managerOf, sendToChannel, type ChannelInput, type ChannelResult } from '../../channels/service/send.ts';
import { codeLengthMax } from '../commands.ts';
import { readLinks, readLinkUsers, wasIssued, type ChannelLink } from '../queries.ts';
import { isProduct } from '../../../../gateway/context.ts';
import { parseClientCommandId } from '../../../../gateway/send-command.ts';
import type { UserId } from '../../../../events/ids.ts';

interface LinkInput extends ChannelInput {
  readonly days: number;
  readonly uses?: number | null;
  readonly allowSignUp: boolean;
}

/** @throws UNAUTHENTICATED, BAD_USER_INPUT, RATE_LIMITED */
export async function createChannelLink(context: Context, input: LinkInput): Promise<Result<{ readonly link: ChannelLink }>> {
  const { database, clock, random, namespace } = context.services;
  const { id, days, uses = null, allowSignUp } = input;
  const manager = managerOf(context);
  const { commandId } = parseClientCommandId(input.commandId);
  checkRange('days', days, limits.channelLinkDaysMax);
  if (uses !== null) checkRange('uses', uses, limits.channelLinkUsesMax);
  const view = await findCurrentView(context, id);
  if (view === undefined) return fail('channel-not-found', 'id');
  const [channelId, now] = [view.channel.id, clock.now()];
  const code = commandId ? codeOfRequest(namespace, [channelId, manager.by, commandId, days, uses, allowSignUp]) : newCode(random);
  const expiresAt = now + days * 86_400_000;
  // The actor forgets command ids and ended links, so a late retry would revive a revoked link.
  const isRetry = commandId !== undefined && (await manages(context, channelId)) && (await wasIssued(database, code));
  const command = { type: 'CreateChannelLink', ...manager, code, now, expiresAt, ...(uses && { uses }) } as const;
  const result = await (isRetry
    ? currentResult(context, channelId)
    : sendToChannel(context, channelId, command, commandId && invitationIdOf(code)));
  if (!result.ok) return result;
  const original = isRetry ? (await readLinks(database, channelId, now)).find((link) => link.code === code) : undefined;
  const hasEnded = isRetry && original === undefined;
  // The link comes first, so that an interruption cannot leave an invitation that it does not restrict.
  if (allowSignUp && manager.by && !hasEnded) await inviteWithLink(context, { code, channelId, days, uses });
  return {
    ...result,
    link: original ?? { code, channelId, creatorId: manager.by ?? null, expiresAt: hasEnded ? now : expiresAt, uses, used: 0 },
  };
}

const manages = async (context: Context, id: UserId): Promise<boolean> =>
  isProduct(context) || (await loadMembership(context, id))?.role === 'MANAGER';

function checkRange(field: string, value: number, max: number): void {
  if (value < 1 || value > max) throw badUserInput(serverMessage('error.fieldOutOfRange', { field, max }));
}

/** The generation of the release that added `revokedBy`. */
const revokerGeneration = 9;

/** @throws UNAUTHENTICATED */
export async function revokeChannelLink(context: Context, input: ChannelInput & { readonly code: string }): Promise<ChannelResult> {
  const manager = managerOf(context);
  const view = await findCurrentView(context, input.id);
  if (view === undefined) return fail('channel-not-found', 'id');
  const code = normalizeCode(input.code);
  if (code === '' || code.length > codeLengthMax) return fail('channel-link-invalid', 'code');
  const logged = context.services.cluster.understands(revokerGeneration) && ({ isLogged: true } as const);
  return sendToChannel(context, view.channel.id, { type: 'RevokeChannelLink', ...manager, code, ...logged }, input.commandId);
}

export async function listChannelLinks(context: Context, { id }: ChannelRow): Promise<ChannelLink[]> {
  const { database, clock } = context.services;
  return (await manages(context, id)) ? readLinks(database, id, clock.now()) : [];
}

/** Needs no check of its own, because only managers and server keys can obtain a `ChannelLink`. */
export async function listLinkUsers({ services }: Context, link: ChannelLink): Promise<Handle[]> {
  return link.used === 0 ? [] : readLinkUsers(services.database, link);
}

export async function getSignUpsLeft(context: Context, { code, uses, used }: ChannelLink): Promise<number> {
  return Math.min(await countSignUpsLeft(context, code), uses === null ? Infinity : uses - used);
}

export const channelLinkUrl = ({ code }: ChannelLink, publicUrl: string): string => invitationUrl({ code, isLink: true }, publicUrl);
