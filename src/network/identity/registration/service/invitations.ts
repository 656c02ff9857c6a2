import { limits } from '../../../../config/limits.ts';
import type { Handle } from '../../../../platform/handle.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput, apiError } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { parseLine } from '../../../instance/about/text-input.ts';
import { authorizeIssuer, readIssuer } from '../../accounts/issuers.ts';
import { withLease } from '../../accounts/lease.ts';
import { findUsersById } from '../../accounts/queries.ts';
import { authorizeModerator, catchUp, isCommandLine, type Caller, type CommandLine } from '../../roles/caller.ts';
import { recordAdmission, tryRecordAdmission } from './applications.ts';
import { codeOfRequest, isInvitationId, normalizeCode } from '../invitations/codes.ts';
import {
  createInvitation,
  endInvitation,
  listInvitations,
  readInvitedHandles,
  type Invitation,
  type InvitationOptions,
  findInvitation,
  findIssuerName,
  findCodeById,
} from '../invitations/store.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { smallCommunity } from '../../../instance/small-community/setting.ts';
import { rethrowAsApiError } from '../../../model/settings/append-failure.ts';
import { parseClientCommandId, sendCommand } from '../../../../gateway/send-command.ts';
import { findRole } from '../../roles/roles.ts';
import type { UserId } from '../../../../events/ids.ts';
import { isLimited } from '../../../visibility/accounts-sql.ts';
import { isInvitationValid } from './register.ts';
import { parseInvitationChannels } from './invitation-channels.ts';
import type { IdempotentInput } from '../../../model/result.ts';

// Actions by logged-in users are added to the moderation record. Command-line actions are not, because they have no account.
// In a small community, members who are not staff can create a few invitations, and list and revoke their own.

interface InvitationInput extends Omit<InvitationOptions, 'channelIds' | 'code'>, IdempotentInput {
  /** The command line cannot include channels. */
  readonly channels?: readonly string[] | null;
  /** The link whose code the invitation shares. Its channel need not be the viewer's own, because all managers can see and revoke a link. */
  readonly link?: { readonly code: string; readonly channelId: UserId };
}

/** @throws BAD_USER_INPUT, FORBIDDEN, RATE_LIMITED */
export async function invite(caller: Caller, input: InvitationInput): Promise<Invitation> {
  if (!isCommandLine(caller) && (await isInvitingMember(caller))) return inviteAsMember(caller, input);
  const issuer = await authorizeIssuer(caller);
  const until = checkOptions(caller, input, limits.invitationUsesMax, limits.invitationDaysMax);
  if (isCommandLine(caller)) return createInvitation(caller.services, input, issuer, until);
  const options = await parseOptions(caller, input);
  const original = await findOriginal(caller, options);
  if (original) return original;
  // Record the action first, so that no invitation is missing from the moderation record.
  await recordAdmission(caller, { kind: 'INVITATION_CREATED', by: viewerOf(caller), count: input.uses, until });
  return createInvitation(caller.services, options, issuer, until);
}

async function inviteAsMember(context: Context, input: InvitationInput): Promise<Invitation> {
  const { services } = context;
  const issuer = await readIssuer(context, 'MEMBER');
  const { value: isOn } = await services.settings.refresh(smallCommunity).catch(rethrowAsApiError);
  if (!isOn) throw apiError('FORBIDDEN', serverMessage('error.moderatorRequired'));
  if (await isLimitedAccount(services, viewerOf(context))) throw apiError('FORBIDDEN', serverMessage('error.invitationWhileLimited'));
  const until = checkOptions(context, input, limits.memberInvitationUsesMax, limits.memberInvitationDaysMax);
  const options = await parseOptions(context, input);
  return withLease(services, `invitations of ${issuer.id}`, async () => {
    const original = await findOriginal(context, options);
    if (original) return original;
    if ((await listInvitations(services, issuer.id)).length >= limits.memberInvitationsMax)
      throw badUserInput(serverMessage('error.tooManyInvitations', { max: limits.memberInvitationsMax }));
    const recorded = await sendCommand(context, { type: 'RecordMemberInvitation', count: input.uses, until }, null);
    if (!recorded.accepted) throw apiError('FORBIDDEN');
    return createInvitation(services, options, issuer, until);
  });
}

/** The invitation that an earlier attempt of the request has created. */
async function findOriginal({ services }: Context, { code }: InvitationOptions): Promise<Invitation | undefined> {
  return code === undefined ? undefined : findInvitation(services, code);
}

export async function isInvitingMember(context: Context): Promise<boolean> {
  const { services } = context;
  const viewerId = viewerOf(context);
  return services.settings.current(smallCommunity) && (await findRole(services, viewerId)) === null;
}

async function isLimitedAccount({ database }: NetworkServices, userId: UserId): Promise<boolean> {
  return (await database.query({ text: `select where ${isLimited('$1::uuid')}`, values: [userId] })).length > 0;
}

/** Returns the time at which the invitation expires. */
function checkOptions({ services }: Caller, { uses, days }: InvitationOptions, usesMax: number, daysMax: number): number {
  if (uses < 1 || uses > usesMax) throw badUserInput(serverMessage('error.fieldOutOfRange', { field: 'uses', max: usesMax }));
  if (days < 1 || days > daysMax) throw badUserInput(serverMessage('error.fieldOutOfRange', { field: 'days', max: daysMax }));
  return services.clock.now() + days * 86_400_000;
}

async function parseOptions(context: Context, input: InvitationInput): Promise<InvitationOptions> {
  const { uses, days, note, channels, link } = input;
  const { commandId } = parseClientCommandId(input.commandId);
  if (link) return { uses, days, note, code: link.code, channelIds: [link.channelId] };
  return {
    uses,
    days,
    note: parseLine(note, 'note', limits.siteNameLengthMax),
    channelIds: await parseInvitationChannels(context, channels ?? []),
    ...(commandId && {
      code: codeOfRequest(context.services.namespace, ['site', context.viewerId, commandId, uses, days, note, channels]),
    }),
  };
}

/** Returns false if there is no such invitation. */
export async function revokeInvitation(caller: Caller, input: string): Promise<boolean> {
  const onlyOf = await authorizeOwnOrAll(caller);
  const entered = normalizeCode(input);
  const code = (isInvitationId(entered) && (await findCodeById(caller.services, entered))) || entered;
  if (onlyOf && !(await listInvitations(caller.services, onlyOf)).some((own) => own.code === code)) return false;
  const end = () => endInvitation(caller.services, code);
  // Revoking must work while the log is unavailable, so only a missing invitation waits for the read model.
  const ended = (await end()) ?? (await catchUp(caller).then(end));
  if (ended && !isCommandLine(caller))
    await tryRecordAdmission(caller, { kind: 'INVITATION_REVOKED', by: viewerOf(caller), count: ended.uses, until: ended.expiresAt });
  return ended !== undefined;
}

export async function listOpenInvitations(caller: Caller): Promise<Invitation[]> {
  const onlyOf = await authorizeOwnOrAll(caller);
  await catchUp(caller);
  return listInvitations(caller.services, onlyOf);
}

/** Returns the id of a member who may handle only their own invitations, or null for staff. */
async function authorizeOwnOrAll(caller: Caller): Promise<UserId | null> {
  if (!isCommandLine(caller) && (await isInvitingMember(caller))) return viewerOf(caller);
  await authorizeModerator(caller);
  return null;
}

/** Null if the code is not usable, or was created on the command line. */
export async function getInviterName(context: Context, code: string): Promise<string | null> {
  if (!(await isInvitationValid(context, code))) return null;
  return findIssuerName(context.services, normalizeCode(code));
}

/** Needs no check of its own, because only staff and its creator can obtain an `Invitation`. */
export async function listInvitedHandles({ services }: Caller, { code, used }: Invitation): Promise<Handle[]> {
  return used === 0 ? [] : readInvitedHandles(services, code);
}

/** Returns the handle of each invitation's issuer. The command line needs this because it has no request loaders. */
export async function listIssuerHandles({ services }: CommandLine, invitations: readonly Invitation[]): Promise<(Handle | null)[]> {
  const ids = invitations.flatMap(({ issuerId }) => issuerId ?? []);
  const handles = new Map((await findUsersById(services.database, ids)).map((user) => [user?.id ?? null, user?.handle]));
  return invitations.map(({ issuerId }) => handles.get(issuerId) ?? null);
}
