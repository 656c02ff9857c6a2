import { asOneAction, viewerOf } from '../../../../gateway/context.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { isInvitationValid } from '../../../identity/registration/service/register.ts';
import { isClosedTo } from '../../../instance/members-only/setting.ts';
import { normalizeCode } from '../../../identity/registration/invitations/codes.ts';
import type { Context } from '../../../model/context.ts';
import { waitForAtLeast } from '../../../model/read-your-writes.ts';
import { fail, type IdempotentInput } from '../../../model/result.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { completeAdmission } from '../../channel-admissions/complete.ts';
import { isMember, type ChannelRole } from '../../channels/role-queries.ts';
import { loadChannel, loadMembership } from '../../channels/service/access.ts';
import { joinChannel } from '../../channels/service/membership.ts';
import { currentResult, sendToChannel, unchanged, type ChannelResult } from '../../channels/service/send.ts';
import { findUsableLink, hasLeftSince, type ChannelLink } from '../queries.ts';

export interface ChannelLinkPreview extends ChannelLink, Pick<ChannelRow, 'name' | 'description' | 'access'> {
  readonly viewerRole: ChannelRole;
}

/**
 * Null if the link cannot be used. An unlisted channel stays hidden from those whom it has shut out.
 * @throws UNAUTHENTICATED for a visitor of a members-only site, unless they can sign up with the code.
 */
export async function previewChannelLink(context: Context, code: string): Promise<ChannelLinkPreview | null> {
  const isVisitor = context.viewerId === null && !context.hasServerKey;
  if (isVisitor && isClosedTo(context.services, context.clientInfo) && !(await isInvitationValid(context, code)))
    throw apiError('UNAUTHENTICATED', serverMessage('error.membersOnly'));
  const link = await findLink(context, code);
  return link?.access === 'INVITATION' && (await findRefusal(context, link)) ? null : link;
}

/** Reflects every revocation that was acknowledged before the call. */
async function findLink(context: Context, code: string): Promise<ChannelLinkPreview | null> {
  const { services } = context;
  await waitForAtLeast(context, ['network'], await services.logTail());
  const link = await findUsableLink(services.database, normalizeCode(code), services.clock.now(), context.viewerId);
  if (link === undefined) return null;
  const [channel, membership] = await Promise.all([loadChannel(context, link.channelId), loadMembership(context, link.channelId)]);
  const { name, description, access } = channel!;
  return { ...link, name, description, access, viewerRole: membership!.role };
}

async function findRefusal({ services, viewerId }: Context, link: ChannelLinkPreview) {
  const { access, viewerRole } = link;
  if (viewerRole === 'BANNED') return 'banned-from-channel';
  if (viewerId === null || access === 'OPEN' || viewerRole === 'INVITED' || isMember(viewerRole)) return undefined;
  // Links get passed around in the channel, so a removal would mean nothing if those that the member had seen still worked for them.
  return (await hasLeftSince(services.database, viewerId, link)) ? 'channel-link-outdated' : undefined;
}

/** @throws UNAUTHENTICATED, RATE_LIMITED */
export async function joinChannelByLink(
  context: Context,
  { code, commandId }: IdempotentInput & { readonly code: string },
): Promise<ChannelResult> {
  const { services } = context;
  const userId = viewerOf(context);
  const link = await findLink(context, code);
  if (link === null) return fail('channel-link-invalid', 'code');
  const { channelId, viewerRole } = link;
  const refusal = await findRefusal(context, link);
  if (refusal) return fail(refusal, 'code');
  if (link.access === 'OPEN') return joinOpenChannel(context, link, commandId ?? null);
  if (isMember(viewerRole)) return unchanged(context, channelId, commandId, ['AdmitByLink', userId]);
  const command = { type: 'AdmitByLink', userId, code: link.code, formerRole: viewerRole } as const;
  const begun = await sendToChannel(context, channelId, command, commandId, 'code');
  if (!begun.ok) return begun;
  await completeAdmission(services, { channelId, userId });
  return { ...begun, ...(await currentResult(context, channelId)) };
}

/** The use comes first, so that nobody joins past the limit. A retry takes no second use. */
async function joinOpenChannel(context: Context, link: ChannelLinkPreview, commandId: string | null): Promise<ChannelResult> {
  const { channelId, code, viewerRole } = link;
  const action = asOneAction(context);
  if (!isMember(viewerRole)) {
    const used = await sendToChannel(action, channelId, { type: 'UseChannelLink', userId: viewerOf(context), code }, commandId, 'code');
    if (!used.ok) return used;
  }
  return joinChannel(action, { id: channelId, commandId });
}
