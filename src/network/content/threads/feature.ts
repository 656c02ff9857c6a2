import type { Feature } from '../../model/feature.ts';
import { threadCommands } from './commands.ts';
import { threadErrors } from './errors.ts';
import { threadEvents } from './events.ts';
import { replies, threadTables } from './tables.ts';
import type { ThreadWatchers } from './watchers.ts';

export const threadsFeature: Feature<'threads'> = {
  events: threadEvents,
  commands: [threadCommands],
  errors: threadErrors,
  tables: [replies, ...threadTables],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    threads: { events: typeof threadEvents; commands: [typeof threadCommands]; errors: typeof threadErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly threadWatchers: ThreadWatchers;
  }
}
