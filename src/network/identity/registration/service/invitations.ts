import { limits } from '../../../../config/limits.ts';
import type { Handle } from '../../../../platform/handle.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';import { parseLine } from '../../../instance/about/text-input.ts';
import { authorizeIssuer } from '../../accounts/issuers.ts';
import { findUsersById } from '../../accounts/queries.ts';
import { authorizeModerator, catchUp, isCommandLine } from '../../roles/caller.ts';
import type { Caller, CommandLine } from '../../roles/caller.ts';
import { record, recordIfPossible } from './applications.ts';
import { createInvitation, endInvitation, listInvitations } from '../invitations.ts';
import type { Invitation, InvitationOptions } from '../invitations.ts';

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
  // The entry comes first, so that no invitation is missing from the record.
  await record(caller, { kind: 'INVITATION_CREATED', by: viewerOf(caller), count: uses, until });
  return createInvitation(caller.services, options, issuer, until);
}

/** Returns false if there is no such invitation. */
export async function revokeInvitation(caller: Caller, code: string): Promise<boolean> {
  await authorizeModerator(caller);
  const ended = await endInvitation(caller.services, code);
  if (ended && !isCommandLine(caller))
    await recordIfPossible(caller, { kind: 'INVITATION_REVOKED', by: viewerOf(caller), count: ended.uses, until: ended.expiresAt });
  return ended !== undefined;
}

export async function listOpenInvitations(caller: Caller): Promise<Invitation[]> {
  await authorizeModerator(caller);
  await catchUp(caller);
  return listInvitations(caller.services);
}

/** The handle of each invitation's issuer. A request would use its loaders. */
export async function listIssuerHandles({ services }: CommandLine, invitations: readonly Invitation[]): Promise<(Handle | null)[]> {
  const ids = invitations.flatMap(({ issuerId }) => issuerId ?? []);
  const handles = new Map((await findUsersById(services.database, ids)).map((user) => [user?.id ?? null, user?.handle]));
  return invitations.map(({ issuerId }) => handles.get(issuerId) ?? null);
}
