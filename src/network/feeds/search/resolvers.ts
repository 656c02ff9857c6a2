import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { SearchResult } from '../../model/graphql/schema.generated.ts';
import { searchForChannels, searchForHashtags, searchForPosts, searchForUsers } from './service.ts';
import { resolveReference } from './resolve.ts';

const searches = { POSTS: searchForPosts, USERS: searchForUsers, HASHTAGS: searchForHashtags, CHANNELS: searchForChannels };

export const resolvers = {
  Query: {
    resolve: (_, { text }, context) => resolveReference(context, text),
    search: (_, args, context) => searches[args.type](context, args),
  },
} satisfies Resolvers;

export const typeResolvers = {
  SearchResult: (row: SearchResult) => ('tag' in row ? 'Hashtag' : 'handle' in row ? 'User' : 'posting' in row ? 'Channel' : 'Post'),
};
