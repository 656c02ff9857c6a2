import type { Feature } from '../../model/feature.ts';
import { linkPreviewEvents } from './events.ts';

export const linkPreviewsFeature: Feature<'linkPreviews'> = {
  events: linkPreviewEvents,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'previews are excerpts from other websites, and the exported posts contain the links' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    linkPreviews: { events: typeof linkPreviewEvents };
  }
}
