import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { listInvitationChannels } from './invitations.ts';

export const resolvers = {
  Invitation: { channels: (invitation, _, context) => listInvitationChannels(context, invitation) },
} satisfies Resolvers;
