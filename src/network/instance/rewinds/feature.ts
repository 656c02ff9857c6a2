import type { Feature } from '../../model/feature.ts';
import { rewindEvents } from './events.ts';
import { rewinds } from './setting.ts';

export const rewindsFeature: Feature<'rewinds'> = {
  events: rewindEvents,
  settings: [rewinds],
  jobs: () => import('./jobs.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    rewinds: { events: typeof rewindEvents };
  }
}
