import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { changePrivacySettings, getPrivacySettings } from './service.ts';

export const resolvers = {
  Query: {
    privacy: (_, args, context) => getPrivacySettings(context, args),
  },

  Mutation: {
    changePrivacy: (_, { input }, context) => toPayload(changePrivacySettings(context, input)),
  },
} satisfies Resolvers;
