import type { Feature } from '../../model/feature.ts';
import { smallCommunityEvents } from './events.ts';
import { smallCommunity } from './setting.ts';
import { communityChanges } from './table.ts';

/** One setting, which registration, invitations and the inbox each follow. */
export const smallCommunityFeature: Feature<'smallCommunity'> = {
  events: smallCommunityEvents,
  tables: [communityChanges],
  settings: [smallCommunity],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    smallCommunity: { events: typeof smallCommunityEvents };
  }
}
