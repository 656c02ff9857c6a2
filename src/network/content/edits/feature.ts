import type { Feature } from '../../model/feature.ts';
import { editCommands } from './commands.ts';
import { editErrors } from './errors.ts';
import { editEvents } from './events.ts';
import { editPublicEvents } from './public-events.ts';
import { postEdits } from './table.ts';
import type { PostWatchers } from './watchers.ts';

export const editsFeature: Feature<'edits'> = {
  events: editEvents,
  publicEvents: editPublicEvents,
  commands: [editCommands],
  errors: editErrors,
  tables: [postEdits],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    edits: { events: typeof editEvents; commands: [typeof editCommands]; errors: typeof editErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly postWatchers: PostWatchers;
  }
}
