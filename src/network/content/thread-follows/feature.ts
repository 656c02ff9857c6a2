import type { Feature } from '../../model/feature.ts';
import { threadFollowCommands } from './commands.ts';
import { threadFollowEvents } from './events.ts';
import { threadFollowHooks } from './latest-replies.ts';
import { threadFollowTables } from './tables.ts';

export const threadFollowsFeature: Feature<'threadFollows'> = {
  events: threadFollowEvents,
  commands: [threadFollowCommands],
  tables: threadFollowTables,
  afterBatch: threadFollowHooks,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'following a thread, like muting it, only controls notifications on this site' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    threadFollows: { events: typeof threadFollowEvents; commands: [typeof threadFollowCommands] };
  }
}
