import type { Feature } from '../../model/feature.ts';
import { erasureEvents } from './events.ts';
import { scheduleSetting } from './schedule.ts';
import { lastAttempt, lastCompletion } from './state.ts';

/** The schedule and the results of erasure. The job itself is in `operations/erase`. */
export const erasureFeature: Feature<'erasure'> = {
  events: erasureEvents,
  settings: [scheduleSetting, lastAttempt, lastCompletion],
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    erasure: { events: typeof erasureEvents };
  }
}
