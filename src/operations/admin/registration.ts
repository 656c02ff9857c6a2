import { setRegistrationMode, getRegistrationMode } from '../../network/identity/registration/service/mode.ts';
import { registrationModes } from '../../network/identity/registration/mode-cache.ts';
import { booleanArg, oneOf, integerArg, textArg, defineOperation, optional } from '../runtime/operation.ts';
import { limits } from '../../config/limits.ts';
import { invitationUrl } from '../../network/identity/registration/invitations/codes.ts';
import {
  invite,
  listIssuerHandles,
  listOpenInvitations,
  revokeInvitation,
} from '../../network/identity/registration/service/invitations.ts';
import { asOperator } from './as-operator.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { sanitizeLine } from '../../text/control-characters.ts';

export const createInvitationOperation = defineOperation(
  'create-invitation',
  {
    uses: integerArg(1, 1, limits.invitationUsesMax),
    days: integerArg(7, 1, limits.invitationDaysMax),
    note: optional(textArg),
    publicUrl: optional(textArg),
  },
  async (node, { uses, days, note = '', publicUrl = node.publicUrl ?? node.url }, context) => {
    if (publicUrl === undefined)
      throw new OperationFailed('URL_UNKNOWN', 'this node has no gateway, so the URL of the site is unknown: pass it with --public-url');
    const caller = asOperator(node, context);
    const invitation = await invite(caller, { uses, days, note: sanitizeLine(note) });
    return { code: invitation.code, url: invitationUrl(invitation, publicUrl), isClosed: (await getRegistrationMode(caller)) === 'CLOSED' };
  },
);

export const listInvitationsOperation = defineOperation('list-invitations', {}, async (node, _, context) => {
  const caller = asOperator(node, context);
  const found = await listOpenInvitations(caller);
  const handles = await listIssuerHandles(caller, found);
  return {
    invitations: found.map(({ issuerId: _id, channelIds: _ids, isLink: _isLink, ...invitation }, index) => ({
      ...invitation,
      createdBy: handles[index] ?? null,
    })),
  };
});

export const revokeInvitationOperation = defineOperation('end-invitation', { code: textArg }, async (node, { code }, context) => {
  if (await revokeInvitation(asOperator(node, context), code)) return {};
  throw new OperationFailed(
    'INVITATION_NOT_FOUND',
    'there is no such invitation: run "starling invitation list" to see the open invitations',
  );
});

export const registrationOperation = defineOperation(
  'registration',
  // The command of 0.6.0 sends `open` instead of the modes OPEN and CLOSED.
  { open: booleanArg, way: optional(oneOf(registrationModes)) },
  async (node, { open, way }, context) => {
    await setRegistrationMode(asOperator(node, context), way ?? (open ? 'OPEN' : 'CLOSED'));
    return {};
  },
);
