import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { findRestoredChannels } from './service.ts';

export const resolvers = {
  Query: { restoredChannels: (_, __, context) => findRestoredChannels(context) },
} satisfies Resolvers;
