import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { enrollMembers, getEnrollment, isDefaultChannel, setDefaultChannel } from './service.ts';

export const resolvers = {
  Mutation: {
    setDefaultChannel: (_, { input }, context) => toPayload(setDefaultChannel(context, input)),
    addExistingMembers: (_, { input }, context) => toPayload(enrollMembers(context, input)),
  },
  Channel: {
    isDefault: (channel, _, context) => isDefaultChannel(context, channel),
    enrollment: (channel, _, context) => getEnrollment(context, channel),
  },
} satisfies Resolvers;
