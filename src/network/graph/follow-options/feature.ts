import type { Feature } from '../../model/feature.ts';
import { followOptionCommands } from './commands.ts';
import { followOptionErrors } from './errors.ts';
import { followOptionEvents } from './events.ts';
import { followOptions } from './table.ts';

export const followOptionsFeature: Feature<'followOptions'> = {
  events: followOptionEvents,
  commands: [followOptionCommands],
  errors: followOptionErrors,
  tables: [followOptions],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'the options are exported with their follows' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    followOptions: { events: typeof followOptionEvents; commands: [typeof followOptionCommands]; errors: typeof followOptionErrors };
  }
}
