import type { Feature } from '../../model/feature.ts';
import { outboundEvents } from './events.ts';

export const outboundFeature: Feature<'outbound'> = {
  events: outboundEvents,
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    outbound: { events: typeof outboundEvents };
  }
}
