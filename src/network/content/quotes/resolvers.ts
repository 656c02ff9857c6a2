import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { countQuotes, getQuote, listQuotes, revokeHiddenQuotes, revokeQuote } from './service.ts';

export const resolvers = {
  Mutation: {
    revokeQuote: (_, { input }, context) => toPayload(revokeQuote(context, input)),
    revokeHiddenQuotes: (_, args, context) => toPayload(revokeHiddenQuotes(context, args), []),
  },

  Post: {
    quote: (post, _, context) => getQuote(context, post),
    quotes: (post, args, context) => listQuotes(context, post, args),
    quoteCount: (post, _, context) => countQuotes(context, post),
  },
} satisfies Resolvers;
