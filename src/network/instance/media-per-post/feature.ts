import type { Feature } from '../../model/feature.ts';
import { mediaPerPostEvents } from './events.ts';
import { mediaPerPost } from './setting.ts';

export const mediaPerPostFeature: Feature<'mediaPerPost'> = {
  events: mediaPerPostEvents,
  settings: [mediaPerPost],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    mediaPerPost: { events: typeof mediaPerPostEvents };
  }
}
