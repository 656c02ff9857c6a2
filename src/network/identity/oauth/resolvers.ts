import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { buildRedirectUrl, parseRequest, type AppRequest } from './request.ts';
import { allowApp } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    AppRequest: AppRequest;
  }
}

export const resolvers = {
  Query: {
    appRequest: (_, { query }, context) => parseRequest(context, query),
  },

  Mutation: {
    allowApp: (_, { input }, context) => toPayload(allowApp(context, input)),
  },

  AppRequest: {
    refusalUrl: (request) => buildRedirectUrl(request, 'error=access_denied'),
  },
} satisfies Resolvers;
