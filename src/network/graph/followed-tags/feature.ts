import type { Feature } from '../../model/feature.ts';
import { followedTagCommands } from './commands.ts';
import { followedTagErrors } from './errors.ts';
import { followedTagEvents } from './events.ts';
import { followedTags } from './table.ts';

export const followedTagsFeature: Feature<'followedTags'> = {
  events: followedTagEvents,
  commands: [followedTagCommands],
  errors: followedTagErrors,
  tables: [followedTags],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    followedTags: { events: typeof followedTagEvents; commands: [typeof followedTagCommands]; errors: typeof followedTagErrors };
  }
}
