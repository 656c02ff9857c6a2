import type { Feature } from '../../model/feature.ts';
import type { SiteCandidates } from './candidates/site-cache.ts';
import type { Feed } from './feed.ts';
import { keepPopularPosts, popularPosts } from './popularity/popular-posts.ts';
import { keepUncountedReactions, uncountedReactions } from './popularity/tally.ts';
import type { RankingStore } from './rankings/store.ts';
import { rankingsState, rankingsTable } from './rankings/table.ts';

export const rankedFeedsFeature: Feature = {
  tables: [popularPosts, uncountedReactions],
  afterBatch: [keepPopularPosts, keepUncountedReactions],
  state: { migrations: [rankingsTable], tables: [rankingsState] },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it is derived from other features' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly rankings: RankingStore;
    readonly siteCandidates: SiteCandidates;
    /** By name. */
    readonly extensionFeeds: ReadonlyMap<string, Feed>;
  }
}
