import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import {
  beginProviderLink,
  beginProviderLogin,
  beginProviderReauthentication,
  hasLinkedProvider,
  joinByProvider,
  linkProvider,
  loginByProvider,
  reauthenticateByProvider,
  unlinkProvider,
} from './service.ts';

export const resolvers = {
  Query: {
    identityProvider: (_, __, { services }) => services.provider?.name,
  },

  Mutation: {
    beginProviderLogin: (_, { input }, context) => toPayload(beginProviderLogin(context, input)),
    loginByProvider: (_, { input }, context) => toPayload(loginByProvider(context, input)),
    joinByProvider: (_, { input }, context) => toPayload(joinByProvider(context, input)),
    beginProviderLink: (_, { input }, context) => toPayload(beginProviderLink(context, input)),
    linkProvider: (_, { input }, context) => toPayload(linkProvider(context, input)),
    unlinkProvider: (_, __, context) => toPayload(unlinkProvider(context)),
    beginProviderProof: (_, { input }, context) => toPayload(beginProviderReauthentication(context, input)),
    proveByProvider: (_, { input }, context) => toPayload(reauthenticateByProvider(context, input)),
  },

  WaysIn: { provider: (_, __, context) => hasLinkedProvider(context) },
} satisfies Resolvers;
