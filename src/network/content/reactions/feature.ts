import type { Feature } from '../../model/feature.ts';
import { reactionCommands } from './commands.ts';
import { reactionEvents } from './events.ts';
import { reactionPublicEvents } from './public-events.ts';
import { likes, reposts, bookmarks } from './tables.ts';

export const reactionsFeature: Feature<'reactions'> = {
  events: reactionEvents,
  publicEvents: reactionPublicEvents,
  commands: [reactionCommands],
  tables: [likes, reposts, bookmarks],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    reactions: { events: typeof reactionEvents; commands: [typeof reactionCommands] };
  }
}
