import { viewerOf } from '../../../gateway/context.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import { toPayload, type Payload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { fail } from '../../model/result.ts';
import { needsRecoveryCode } from './applicants.ts';
import { cursorOf, type Application } from './applications.ts';
import { invitationUrl } from './invitations/codes.ts';
import type { Invitation } from './invitations/store.ts';
import { approveApplication, countPendingApplications, listPendingApplications, refuseApplications } from './service/applications.ts';
import { invite, listInvitedHandles, listOpenInvitations, revokeInvitation, getInviterName } from './service/invitations.ts';
import { getRegistrationMode, setRegistrationMode } from './service/mode.ts';
import { isInvitationValid, register } from './service/register.ts';
import { getShownCode, isCodeHidden } from './service/invitation-channels.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Application: Application;
    Invitation: Invitation;
  }
}

const done: Payload = { userErrors: [] };

export const resolvers = {
  Query: {
    invitationValid: (_, { code }, context) => isInvitationValid(context, code),
    inviterName: (_, { code }, context) => getInviterName(context, code),
    invitations: (_, __, context) => listOpenInvitations(context),
    applications: (_, args, context) => listPendingApplications(context, args),
    applicationCount: (_, __, context) => countPendingApplications(context),
  },

  Mutation: {
    register: (_, { input }, context) => toPayload(register(context, input)),
    setJoining: (_, { way }, context) => setRegistrationMode(context, way).then(() => done, rethrowAsApiError),
    createInvitation: async (_, { input }, context) => ({ ...done, invitation: await invite(context, input) }),
    endInvitation: (_, { code }, context) => revokeInvitation(context, code).then(() => done),
    async approveApplication(_, { id }, context) {
      const result = await approveApplication(context, id);
      // For compatibility, a rejected registration is reported under `input`, although this mutation has no such argument.
      return toPayload(result, result.commandId ? ['input'] : []);
    },
    refuseApplication: async (_, { id }, context) =>
      (await refuseApplications(context, [id])) > 0 ? done : toPayload(fail('application-not-found', 'id'), []),
    refuseApplications: async (_, { ids }, context) => ({ ...done, count: await refuseApplications(context, ids) }),
  },

  About: { joining: (_, __, context) => getRegistrationMode(context) },

  Notification: { isNewMember: ({ isArrival }) => isArrival },
  Application: { cursor: cursorOf },

  WaysIn: { needsRecoveryCode: (_, __, context) => needsRecoveryCode(context.services, viewerOf(context)) },

  Invitation: {
    code: (invitation, _, context) => getShownCode(context, invitation),
    isCodeHidden: (invitation, _, context) => isCodeHidden(context, invitation),
    url: async (invitation, _, context) =>
      invitationUrl({ ...invitation, code: await getShownCode(context, invitation) }, context.clientInfo.publicUrl),
    usedBy: (invitation, _, context) => listInvitedHandles(context, invitation),
    createdBy: async ({ issuerId }, _, { loaders }) => issuerId && (await loaders.users.load(issuerId))?.handle,
  },
} satisfies Resolvers;
