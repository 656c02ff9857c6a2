import { resolveIf } from '../../../gateway/graphql/site-resolver.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { closePoll, getPollResults, voteInPoll } from './service.ts';

export const resolvers = {
  Mutation: {
    vote: (_, { input }, context) => toPayload(voteInPoll(context, input)),
    closePoll: (_, { input }, context) => toPayload(closePoll(context, input)),
  },

  Post: {
    poll: resolveIf(
      (post) => post.poll,
      (post, _, context) => getPollResults(context, post),
      () => null,
    ),
  },
} satisfies Resolvers;
