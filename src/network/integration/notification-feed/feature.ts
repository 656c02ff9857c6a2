import type { Feature } from '../../model/feature.ts';
import type { NotificationFeed } from './feed.ts';

export const notificationFeedFeature: Feature = { export: { noneBecause: 'it stores nothing' } };

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly notificationFeed: NotificationFeed;
  }
}
