import { pageRange } from '../../../gateway/connections.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { Suggestion } from './queries.ts';
import { listSuggestions } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Suggestion: Suggestion;
  }
}

export const resolvers = {
  Query: {
    suggestions: (_, args, context) => listSuggestions(context, args),
  },

  Suggestion: {
    async followedBy({ through }, args, { loaders, services }) {
      const some = through.slice(0, pageRange(args, 'suggestions', services.logId).count);
      return (await Promise.all(some.map((id) => loaders.users.load(id)))).filter((user) => user !== null);
    },
  },
} satisfies Resolvers;
