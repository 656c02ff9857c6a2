import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { listChannelsOfCode, listInvitationChannels } from './invitations.ts';

export const resolvers = {
  Query: { invitationChannels: (_, { code }, context) => listChannelsOfCode(context, code) },
  Invitation: { channels: (invitation, _, context) => listInvitationChannels(context, invitation) },
} satisfies Resolvers;
