import type { Feature } from '../../model/feature.ts';
import { entries, endedRelations, accountChanges, lastRestorations } from './tables.ts';
import { channelHashtags } from './channel-hashtags.ts';
import { ownerTags, repostTags } from './filters/tables.ts';
import { historyHashtags } from './history-hashtags.ts';
import type { TimelinePages } from './pages.ts';
import type { LiveFeed } from './subscriptions/live-feed.ts';

export const timelinesFeature: Feature = {
  tables: [entries, endedRelations, accountChanges, lastRestorations, channelHashtags, historyHashtags, ownerTags, repostTags],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it is derived from other features' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly timelinePages: Pick<
      TimelinePages,
      'home' | 'fetchedDates' | 'list' | 'cachedLists' | 'public' | 'profiles' | 'channel' | 'cachedNotifications' | 'onMarkerChange'
    >;
    readonly liveFeed: LiveFeed;
  }
}
