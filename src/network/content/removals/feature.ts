import type { Feature } from '../../model/feature.ts';
import { hiddenPostIds } from './hiding.ts';
import { removalTables } from './table.ts';
import { removalCommands } from './commands.ts';
import { removalErrors } from './errors.ts';
import { removalPublicEvents } from './public-events.ts';
import { removedPostEvents } from './events.ts';

export const removalsFeature: Feature<'removals'> = {
  events: removedPostEvents,
  publicEvents: removalPublicEvents,
  commands: [removalCommands],
  errors: removalErrors,
  tables: [hiddenPostIds, ...removalTables],
  resolvers: () => import('./resolvers.ts'),
  jobs: () => import('./jobs.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    removals: { events: typeof removedPostEvents; commands: [typeof removalCommands]; errors: typeof removalErrors };
  }
}
