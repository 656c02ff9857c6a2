import { pageRange } from '../../../gateway/connections.ts';
import { explainAppendFailure } from '../../model/append-failure.ts';
import type { Context } from '../../model/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { refused } from '../../model/payloads.ts';
import type { WaysIn } from '../accounts/ways-in-resolvers.ts';
import { admitModerator } from '../roles/roles.ts';
import { approveApplication, refuseApplications } from './service/applications.ts';
import { needsRecoveryCode } from './applicants.ts';
import { countApplications, cursorOf, listApplications } from './applications.ts';
import { isInvited, linkOf } from './invitations.ts';
import type { Invitation, WantedInvitation } from './invitations.ts';
import { register } from './service/register.ts';
import { invite, listOpenInvitations, revokeInvitation } from './service/invitations.ts';
import { setRegistrationMode } from './service/mode.ts';
import { readWay } from './ways.ts';
import type { Way } from './ways.ts';

const done: Payload = { userErrors: [] };

export const joining = {
  Query: {
    invitationValid: async (_: unknown, { code }: { code: string }, { services }: Context) =>
      (await readWay(services.database)) !== 'CLOSED' && isInvited(services, code, null),

    invitations: (_: unknown, __: unknown, context: Context) => listOpenInvitations(context),

    async applications(_: unknown, { first, after }: { first: number | null; after?: string | null }, context: Context) {
      await admitModerator(context);
      return listApplications(context.services, pageRange({ first }, 'applications', context.services.logId).count, after);
    },

    async applicationCount(_: unknown, __: unknown, context: Context) {
      await admitModerator(context);
      return countApplications(context.services);
    },
  },

  Mutation: {
    register,

    async setJoining(_: unknown, { way }: { way: Way }, context: Context): Promise<Payload> {
      await setRegistrationMode(context, way).catch(explainAppendFailure);
      return done;
    },

    async createInvitation(_: unknown, { input }: { input: WantedInvitation }, context: Context) {
      return { ...done, invitation: await invite(context, input) };
    },

    async endInvitation(_: unknown, { code }: { code: string }, context: Context): Promise<Payload> {
      await revokeInvitation(context, code);
      return done;
    },

    approveApplication: (_: unknown, { id }: { id: string }, context: Context) => approveApplication(context, id),

    async refuseApplication(_: unknown, { id }: { id: string }, context: Context): Promise<Payload> {
      return (await refuseApplications(context, [id])) > 0 ? done : refused('application-not-found', 'id');
    },

    async refuseApplications(_: unknown, { ids }: { ids: readonly string[] }, context: Context) {
      return { ...done, count: await refuseApplications(context, ids) };
    },
  },

  Application: { cursor: cursorOf },

  WaysIn: { needsRecoveryCode: ({ userId }: WaysIn, _: unknown, { services }: Context) => needsRecoveryCode(services, userId) },

  About: {
    joining: (_: unknown, __: unknown, { services }: Context) => readWay(services.database),
  },

  Invitation: {
    url: (invitation: Invitation, _: unknown, { clientInfo }: Context) => linkOf(invitation, clientInfo.publicUrl),
    createdBy: async ({ issuerId }: Invitation, _: unknown, { loaders }: Context) =>
      issuerId && (await loaders.users.load(issuerId))?.handle,
  },
};
