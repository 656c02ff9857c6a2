import type { Feature } from '../../model/feature.ts';
import type { EventFeed } from './feed.ts';

export const eventFeedFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly eventFeed: EventFeed;
  }
}
