import { limits } from '../../../../config/limits.ts';
import type { Handle } from '../../../../platform/handle.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { parseLine } from '../../../instance/about/text-input.ts';
import { authorizeIssuer } from '../../accounts/issuers.ts';
import { findUsersById } from '../../accounts/queries.ts';
import { authorizeModerator, catchUp, isCommandLine, type Caller, type CommandLine } from '../../roles/caller.ts';
import { recordAdmission, tryRecordAdmission } from './applications.ts';
import { normalizeCode } from '../invitations/codes.ts';
import {
  createInvitation,
  endInvitation,
  listInvitations,
  readInvitedHandles,
  type Invitation,
  type InvitationOptions,
} from '../invitations/store.ts';

// Actions by logged-in staff are added to the moderation record. Command-line actions are not, because they have no account.

/** @throws BAD_USER_INPUT */
export async function invite(caller: Caller, { uses, days, note }: InvitationOptions): Promise<Invitation> {
  const issuer = await authorizeIssuer(caller);
  if (uses < 1 || uses > limits.invitationUsesMax)
    throw badUserInput(serverMessage('error.fieldOutOfRange', { field: 'uses', max: limits.invitationUsesMax }));
  if (days < 1 || days > limits.invitationDaysMax)
    throw badUserInput(serverMessage('error.fieldOutOfRange', { field: 'days', max: limits.invitationDaysMax }));
  const until = caller.services.clock.now() + days * 86_400_000;
  if (isCommandLine(caller)) return createInvitation(caller.services, { uses, days, note }, issuer, until);
  const options = { uses, days, note: parseLine(note, 'note', limits.siteNameLengthMax) };
  // Record the action first, so that no invitation is missing from the moderation record.
  await recordAdmission(caller, { kind: 'INVITATION_CREATED', by: viewerOf(caller), count: uses, until });
  return createInvitation(caller.services, options, issuer, until);
}

/** Returns false if there is no such invitation. */
export async function revokeInvitation(caller: Caller, code: string): Promise<boolean> {
  await authorizeModerator(caller);
  const end = () => endInvitation(caller.services, normalizeCode(code));
  // Revoking must work while the log is unavailable, so only a missing invitation waits for the read model.
  const ended = (await end()) ?? (await catchUp(caller).then(end));
  if (ended && !isCommandLine(caller))
    await tryRecordAdmission(caller, { kind: 'INVITATION_REVOKED', by: viewerOf(caller), count: ended.uses, until: ended.expiresAt });
  return ended !== undefined;
}

export async function listOpenInvitations(caller: Caller): Promise<Invitation[]> {
  await authorizeModerator(caller);
  await catchUp(caller);
  return listInvitations(caller.services);
}

/** Needs no check of its own, because only staff can obtain an `Invitation`. */
export async function listInvitedHandles({ services }: Caller, { code, used }: Invitation): Promise<Handle[]> {
  return used === 0 ? [] : readInvitedHandles(services, code);
}

/** Returns the handle of each invitation's issuer. The command line needs this because it has no request loaders. */
export async function listIssuerHandles({ services }: CommandLine, invitations: readonly Invitation[]): Promise<(Handle | null)[]> {
  const ids = invitations.flatMap(({ issuerId }) => issuerId ?? []);
  const handles = new Map((await findUsersById(services.database, ids)).map((user) => [user?.id ?? null, user?.handle]));
  return invitations.map(({ issuerId }) => handles.get(issuerId) ?? null);
}
