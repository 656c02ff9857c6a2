import type { Feature } from '../../model/feature.ts';
import { postLengthEvents } from './events.ts';
import { postLength } from './setting.ts';

export const postLengthFeature: Feature<'postLength'> = {
  events: postLengthEvents,
  settings: [postLength],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    postLength: { events: typeof postLengthEvents };
  }
}
