import type { Feature } from '../../model/feature.ts';
import { followCommands } from './commands.ts';
import { followErrors } from './errors.ts';
import { followEvents } from './events.ts';
import { followPublicEvents } from './public-events.ts';
import { follows } from './table.ts';

export const followsFeature: Feature<'follows'> = {
  events: followEvents,
  publicEvents: followPublicEvents,
  commands: [followCommands],
  errors: followErrors,
  tables: [follows],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    follows: { events: typeof followEvents; commands: [typeof followCommands]; errors: typeof followErrors };
  }
}
