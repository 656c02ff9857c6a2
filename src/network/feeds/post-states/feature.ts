import type { Feature } from '../../model/feature.ts';
import { recordPosts } from './table.ts';
import type { PostStateWatchers } from './watchers.ts';

/** Keeps the posts that a client shows current, whichever list they came from. */
export const postStatesFeature: Feature = {
  tables: [recordPosts],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores only which post a record refers to, and records are exported' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly postStateWatchers: PostStateWatchers;
  }
}
