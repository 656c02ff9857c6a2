import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getPushKey, subscribeToPush, unsubscribeFromPush } from './service.ts';

export const resolvers = {
  Query: {
    webPushKey: (_, __, context) => getPushKey(context),
  },

  Mutation: {
    subscribeWebPush: (_, { input }, context) => toPayload(subscribeToPush(context, input)),
    unsubscribeWebPush: (_, __, context) => toPayload(unsubscribeFromPush(context)),
  },
} satisfies Resolvers;
