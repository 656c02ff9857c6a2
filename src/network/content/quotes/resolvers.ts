import { resolveIf } from '../../../gateway/graphql/site-resolver.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { countQuotes, getQuote, listQuotes, revokeHiddenQuotes, revokeQuote } from './service.ts';
import { fromEnum, toEnum } from '../../model/graphql/enums.ts';
import { canQuote, quotePolicyOf } from './policy.ts';
import { getDefaultQuotePolicy, setDefaultQuotePolicy, setQuotePolicy } from './policy-service.ts';

export const resolvers = {
  Query: {
    defaultQuotePolicy: async (_, args, context) => toEnum(await getDefaultQuotePolicy(context, args)),
  },

  Mutation: {
    setQuotePolicy: (_, { input }, context) => toPayload(setQuotePolicy(context, { ...input, policy: fromEnum(input.policy) })),
    setDefaultQuotePolicy: (_, { input }, context) =>
      toPayload(setDefaultQuotePolicy(context, { ...input, policy: fromEnum(input.policy) })),
    revokeQuote: (_, { input }, context) => toPayload(revokeQuote(context, input)),
    revokeHiddenQuotes: (_, args, context) => toPayload(revokeHiddenQuotes(context, args), []),
  },

  Post: {
    quote: resolveIf(
      (post) => post.quotedId,
      (post, _, context) => getQuote(context, post),
      () => null,
    ),
    quotes: (post, args, context) => listQuotes(context, post, args),
    quotePolicy: (post) => toEnum(quotePolicyOf(post)),
    viewerCanQuote: (post, _, context) => context.viewerId !== null && canQuote(context, post),
    quoteCount: (post, _, context) => countQuotes(context, post),
  },
} satisfies Resolvers;
