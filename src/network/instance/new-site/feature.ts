import type { Feature } from '../../model/feature.ts';
import { newSiteEvents } from './events.ts';
import { isClosedByDefault } from './setting.ts';

export const newSiteFeature: Feature<'newSite'> = {
  events: newSiteEvents,
  settings: [isClosedByDefault],
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    newSite: { events: typeof newSiteEvents };
  }
}
