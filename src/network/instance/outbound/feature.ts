import type { Feature } from '../../model/feature.ts';
import { outboundEvents } from './events.ts';
import { outboundBlock, type OutboundGate } from './gate.ts';
import { movedSpacesTable, moveTargetColumn } from './table.ts';

export const outboundFeature: Feature<'outbound'> = {
  events: outboundEvents,
  state: { migrations: [movedSpacesTable, moveTargetColumn], tables: [] },
  settings: [outboundBlock],
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    outbound: { events: typeof outboundEvents };
  }
}

declare module '../../model/jobs/job.ts' {
  interface JobServices {
    readonly outbound: OutboundGate;
  }
}
