import type { Feature } from '../../model/feature.ts';
import { pinCommands } from './commands.ts';
import { pinErrors } from './errors.ts';
import { pinEvents } from './events.ts';
import { pins } from './table.ts';

export const pinsFeature: Feature<'pins'> = {
  events: pinEvents,
  commands: [pinCommands],
  errors: pinErrors,
  tables: [pins],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    pins: { events: typeof pinEvents; commands: [typeof pinCommands]; errors: typeof pinErrors };
  }
}
